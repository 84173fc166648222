package dev.quorate.checker.isolated;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.SyntaxTrees;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.TokenMgrError;

/** Finds the line and column, such as {@code 3:17}, at which TLC's lexer gives up on the text of a configuration. */
final class ConfigurationLexer implements Function<String, Optional<String>> {
    @Override
    public Optional<String> apply(String text) {
        SyntaxTrees.forgetOpenComments();
        // Without a line break, a comment at the very end is an error, but nothing is lost.
        byte[] bytes = (text + "\n").getBytes(StandardCharsets.UTF_8);
        SimpleCharStream characters = new SimpleCharStream(new ByteArrayInputStream(bytes), 1, 1);
        TLAplusParserTokenManager lexer = new TLAplusParserTokenManager(characters, TLAplusParserConstants.SPEC);
        try {
            while (lexer.getNextToken().kind != TLAplusParserConstants.EOF) {
                // TLC itself reports a token in the wrong place.
            }
            return Optional.empty();
        } catch (TokenMgrError e) {
            return Optional.of(characters.getBeginLine() + ":" + characters.getBeginColumn());
        }
    }
}
