package dev.lockstep.testkit.soak;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.TransactionRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;

/**
 * One {@link ClientFault}, aimed at one call of a client. The network's thread begins the stall
 * when the call's message passes, and the client's thread ends it when the call has ended.
 */
final class Stall {
  private final ClientFault fault;
  private final String token;
  private final Runnable cancel;
  private final CountDownLatch ended = new CountDownLatch(1);
  private boolean begun;

  Stall(ClientFault fault, String token, Runnable cancel) {
    this.fault = fault;
    this.token = token;
    this.cancel = cancel;
  }

  ClientFault.Stalled stalled() {
    return fault.stalled();
  }

  /** Tells the write or its commit from the requests with which the driver prepares them. */
  boolean isAimedAt(byte[] request) {
    Message message = Frame.decodeFromClient(request).message();
    return message instanceof TransactionRequest.Commit
        || (message instanceof ClientMessage.Execute
            && new String(request, StandardCharsets.ISO_8859_1).contains(token));
  }

  /** Returns false if the stall has begun before, or the call has ended. */
  synchronized boolean begin() {
    if (begun || ended.getCount() == 0) {
      return false;
    }
    begun = true;
    return true;
  }

  synchronized boolean hasBegun() {
    return begun;
  }

  boolean isolatesClient() {
    return fault.sequel() == ClientFault.Sequel.ISOLATION && hasBegun();
  }

  /** Brings about the fault's sequel, and returns when the stall has ended. */
  void run(Socket client) throws IOException, InterruptedException {
    switch (fault.sequel()) {
      case CUT, ISOLATION -> client.close();
      case QUERY_TIMEOUT, NETWORK_TIMEOUT -> {}
      case CANCEL -> {
        cancel.run();
        end();
      }
      case CANCEL_AND_CUT -> {
        cancel.run();
        client.close();
      }
    }
    awaitEnd();
  }

  void awaitEnd() throws InterruptedException {
    ended.await();
  }

  synchronized void end() {
    ended.countDown();
  }
}
