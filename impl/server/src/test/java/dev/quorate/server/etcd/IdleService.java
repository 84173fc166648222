package dev.quorate.server.etcd;

import dev.quorate.server.service.ReplicatedService;
import java.util.function.Consumer;

/** A cluster that answers nothing. A test overrides what it needs. */
class IdleService<C, A, S> implements ReplicatedService<C, A, S> {
    @Override
    public void listen(Listener<C, A, S> listener) {}

    @Override
    public void submit(C command, Consumer<A> answered) {}

    @Override
    public void sync(Runnable caughtUp) {}

    @Override
    public void touch(long session) {}

    @Override
    public void ask(long session) {}

    @Override
    public boolean isFull() {
        return false;
    }
}
