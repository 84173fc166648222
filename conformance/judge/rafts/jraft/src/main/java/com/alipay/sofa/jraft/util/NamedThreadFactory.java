package com.alipay.sofa.jraft.util;

import java.util.concurrent.ThreadFactory;

/** Replaces the library's class of this name, and refuses to make threads. */
public final class NamedThreadFactory implements ThreadFactory {
    public final String name;

    public NamedThreadFactory(String name, boolean isDaemon) {
        this.name = name;
    }

    @Override
    public Thread newThread(Runnable task) {
        return null;
    }
}
