package dev.lockstep.server.log;

import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.lockstep.server.disk.CopyDisks;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/** Forwards every call to another state machine. Subclasses override selected methods. */
public abstract class ForwardingStateMachine implements StateMachine {
  private final StateMachine delegate;

  protected ForwardingStateMachine(StateMachine delegate) {
    this.delegate = delegate;
  }

  @Override
  public void apply(Iterator<CommittedEntry> batch) {
    delegate.apply(batch);
  }

  @Override
  public SnapshotWriter beginSnapshot() {
    return delegate.beginSnapshot();
  }

  @Override
  public void checkSnapshot(Path directory) throws Exception {
    delegate.checkSnapshot(directory);
  }

  @Override
  public void loadSnapshot(Path directory, long index, long term) throws Exception {
    delegate.loadSnapshot(directory, index, term);
  }

  @Override
  public long stateBytes() {
    return delegate.stateBytes();
  }

  @Override
  public void leadershipGained(long term) {
    delegate.leadershipGained(term);
  }

  @Override
  public void leadershipLost(LogStatus status) {
    delegate.leadershipLost(status);
  }

  @Override
  public void leaderChanged(String leader, long term) {
    delegate.leaderChanged(leader, term);
  }

  @Override
  public boolean wasRead() {
    return delegate.wasRead();
  }

  @Override
  public boolean hasRoom() {
    return delegate.hasRoom();
  }

  @Override
  public boolean isDiskExhausted() {
    return delegate.isDiskExhausted();
  }

  @Override
  public CopyDisks disks() {
    return delegate.disks();
  }

  @Override
  public boolean isTrusted() {
    return delegate.isTrusted();
  }

  @Override
  public Optional<String> refusal(byte[] entry) {
    return delegate.refusal(entry);
  }

  @Override
  public Optional<byte[]> answer(byte[] question) {
    return delegate.answer(question);
  }

  @Override
  public long appliedIndex() {
    return delegate.appliedIndex();
  }

  @Override
  public long resumeIndex() {
    return delegate.resumeIndex();
  }

  @Override
  public void opening() {
    delegate.opening();
  }

  @Override
  public void closing() {
    delegate.closing();
  }

  @Override
  public void stopped(String reason) {
    delegate.stopped(reason);
  }
}
