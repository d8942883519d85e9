package dev.lockstep.testkit.soak;

import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StateRequest.ReadState;
import dev.lockstep.testkit.soak.ClientFault.Stalled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * Carries the traffic between clients and nodes, and can {@link Stall} it for one client. A client
 * is known by its {@code ApplicationName}. Thread-safe.
 */
final class ClientNetwork {
  /** A request at which a stall is aimed. */
  private record Target(int requestId, Stall stall, CountDownLatch answered) {}

  private final Relay relay;
  private final Map<String, Stall> stalls = new ConcurrentHashMap<>();
  private final Set<Target> unanswered = ConcurrentHashMap.newKeySet();
  private volatile boolean holdsStates;

  ClientNetwork(Relay relay) {
    this.relay = relay;
  }

  /** Forwards a node's advertised port to the address at which the node listens. */
  void forward(int advertised, InetSocketAddress bound) throws IOException {
    relay.forward(advertised, bound, this::carry);
  }

  /** Aims a stall at a client's next write, in place of its previous stall. */
  void aim(String client, Stall stall) {
    stalls.put(client, stall);
  }

  /** Holds or releases the requests with which a node copies the state of another. */
  synchronized void holdStates(boolean hold) {
    holdsStates = hold;
    notifyAll();
  }

  private synchronized void awaitStates() throws InterruptedException {
    while (holdsStates) {
      wait();
    }
  }

  /** Returns whether the nodes are done with all requests that they got late. */
  boolean isQuiet() {
    return unanswered.isEmpty();
  }

  private void carry(Socket client, Socket node) throws IOException, InterruptedException {
    byte[] first = Relay.readFrame(client);
    Hello hello = (Hello) Frame.decodeFromClient(first).message();
    Link link = new Link(hello.properties().getOrDefault("ApplicationName", ""), client, node);
    Relay.writeFrame(node, first);
    relay.start(link::carryAnswers);
    link.carryRequests();
  }

  /** One connection, with a thread for each direction. */
  private final class Link {
    private final String name;
    private final Socket client;
    private final Socket node;
    private final Map<Integer, Target> targets = new ConcurrentHashMap<>();
    private boolean nodeGone;

    Link(String name, Socket client, Socket node) {
      this.name = name;
      this.client = client;
      this.node = node;
    }

    void carryRequests() throws IOException, InterruptedException {
      try {
        while (true) {
          byte[] request = Relay.readFrame(client);
          Stall stall = stalls.get(name);
          if (stall != null) {
            hold(request, stall);
          }
          if (holdsStates && Frame.decodeFromClient(request).message() instanceof ReadState) {
            awaitStates();
          }
          Relay.writeFrame(node, request);
        }
      } finally {
        // A node would drop a late request if its connection ended right behind it.
        for (Target target : targets.values()) {
          target.answered().await();
        }
      }
    }

    private void hold(byte[] request, Stall stall) throws IOException, InterruptedException {
      if (stall.isolatesClient()) {
        stall.awaitEnd();
      } else if (!stall.hasBegun() && stall.isAimedAt(request)) {
        watch(new Target(Frame.requestId(request), stall, new CountDownLatch(1)));
        if (stall.stalled() == Stalled.REQUEST && stall.begin()) {
          stall.run(client);
        }
      }
    }

    void carryAnswers() throws IOException, InterruptedException {
      try (client) {
        while (true) {
          byte[] answer = Relay.readFrame(node);
          Target watched = targets.get(Frame.requestId(answer));
          if (watched != null) {
            settle(watched);
            boolean success = !(Frame.decodeFromServer(answer).message() instanceof Failure);
            if (success && watched.stall().begin()) {
              watched.stall().run(client);
            }
          }
          deliver(answer);
        }
      } finally {
        nodeIsGone();
      }
    }

    /** Outlives the client, because the node may still have to answer a late request. */
    private void deliver(byte[] answer) throws IOException {
      try {
        Relay.writeFrame(client, answer);
      } catch (IOException e) {
        client.close();
      }
    }

    private synchronized void watch(Target next) {
      if (!nodeGone) {
        unanswered.add(next);
        targets.put(next.requestId(), next);
      }
    }

    private synchronized void nodeIsGone() {
      nodeGone = true;
      targets.values().forEach(this::settle);
    }

    private void settle(Target answered) {
      targets.remove(answered.requestId());
      unanswered.remove(answered);
      answered.answered().countDown();
    }
  }
}
