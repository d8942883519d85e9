package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.lockstep.server.FreePorts;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** The port of a member, seen by who connects to it: others of its cluster, and strangers. */
class PeerServerTest {
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final PeerGreeting FRIEND = new PeerGreeting("home", "shop", "127.0.0.1", 9);
  private static final Message PING = PingRequest.newBuilder().setSendTimestamp(0).build();

  private final Endpoint address = new Endpoint("127.0.0.1", FreePorts.find(1).get(0));

  PeerServerTest() throws Exception {}

  @BeforeAll
  static void settings() {
    EngineSettings.apply();
  }

  @Test
  void answersMembersOfItsCluster() throws Exception {
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    try (Caller caller = new Caller()) {
      assertThat(caller.greet(FRIEND)).isEmpty();

      caller.send(7, PING);

      assertThat(caller.receive(7)).isInstanceOf(ErrorResponse.class);
    } finally {
      server.release("shop");
    }
  }

  @Test
  void refusesMembersOfAnotherClusterAndOfNoneOfItsGroups() throws Exception {
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    try {
      for (PeerGreeting stranger :
          List.of(
              new PeerGreeting("away", "shop", "127.0.0.1", 9),
              new PeerGreeting("home", "crm", "127.0.0.1", 9))) {
        try (Caller caller = new Caller()) {
          assertThat(caller.greet(stranger))
              .containsAnyOf("another cluster than away", "no crm here")
              .doesNotContain("home");
          caller.sendIfPossible(PING);
          caller.awaitHangUp();
        }
      }
    } finally {
      server.release("shop");
    }
  }

  @Test
  void letsOnlyThoseInWhoKnowTheClustersSecret() throws Exception {
    PeerSecret secret = PeerSecret.of("open sesame");
    PeerServer server =
        PeerServer.acquire(address, "home", "shop", new PeerAccess(null, secret, PeerFilter.ALL));
    try {
      for (PeerSecret known : new PeerSecret[] {secret, PeerSecret.of("open barley")}) {
        try (Caller caller = new Caller()) {
          caller.send(FRIEND.encode(ByteBufAllocator.DEFAULT));
          PeerSecret.Meeting meeting =
              new PeerSecret.Meeting(
                  FRIEND,
                  address.toString(),
                  PeerGreeting.Reply.decode(caller.frame()).second(),
                  PeerSecret.newNonce());
          String proof = known.proof(PeerSecret.Side.CALLER, meeting);
          caller.send(
              new PeerGreeting.Reply(meeting.nonce(), proof).encode(ByteBufAllocator.DEFAULT));
          PeerGreeting.Reply answer = PeerGreeting.Reply.decode(caller.frame());

          if (known == secret) {
            assertThat(answer.first()).isEmpty();
            assertThat(secret.isProof(answer.second(), PeerSecret.Side.CALLED, meeting)).isTrue();
            caller.send(7, PING);
            assertThat(caller.receive(7)).isInstanceOf(ErrorResponse.class);
          } else {
            assertThat(answer).isEqualTo(new PeerGreeting.Reply(PeerServer.NO_SECRET, ""));
            caller.sendIfPossible(PING);
            caller.awaitHangUp();
          }
        }
      }
    } finally {
      server.release("shop");
    }
  }

  @Test
  void hangsUpOnWhoDoesNotKeepToTheProtocol() throws Exception {
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    try {
      for (String greeting :
          List.of(
              "474554202f20485454502f312e310d0a0d0a", // GET / HTTP/1.1
              "7fffffff",
              "00001001",
              "00000000",
              "000000054c53505201",
              "000000054c53505263",
              "0000000b4c53505201ffff000000000000")) {
        try (Caller caller = new Caller()) {
          caller.send(Unpooled.wrappedBuffer(io.netty.buffer.ByteBufUtil.decodeHexDump(greeting)));
          caller.awaitHangUp();
        }
      }
      for (String frame :
          List.of(
              "7fffffff",
              "ffffffff",
              "00000004",
              "000000050000000001", // no such message
              "000000056300000001",
              "000000050200000001", // an answer
              "000000050100000001", // entries without what is required
              "00000007010000000108ff")) {
        try (Caller caller = new Caller()) {
          assertThat(caller.greet(FRIEND)).isEmpty();
          caller.send(Unpooled.wrappedBuffer(io.netty.buffer.ByteBufUtil.decodeHexDump(frame)));
          caller.awaitHangUp();
        }
      }
    } finally {
      server.release("shop");
    }
  }

  @Test
  void givesNoFileThatIsNotOfASnapshot() throws Exception {
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    try (Caller caller = new Caller()) {
      caller.greet(FRIEND);
      caller.send(
          1,
          GetFileRequest.newBuilder()
              .setReaderId(1)
              .setFilename("../../../../etc/passwd")
              .setCount(100)
              .setOffset(0)
              .build());

      assertThat(caller.receive(1)).isInstanceOf(ErrorResponse.class);
    } finally {
      server.release("shop");
    }
  }

  /** A leader that connects to a member that is being closed must notice. */
  @RepeatedTest(20)
  void hangsUpOnThoseWhoConnectWhileItStops() throws Exception {
    PeerServer server = PeerServer.acquire(address, "home", "shop", PeerAccess.OPEN);
    CountDownLatch first = new CountDownLatch(1);
    List<Caller> callers = new ArrayList<>();
    ExecutorService executor = Executors.newSingleThreadExecutor();
    try {
      Future<?> refused =
          executor.submit(() -> {
            while (true) {
              callers.add(new Caller());
              first.countDown();
            }
          });
      first.await();
      server.release("shop");
      assertThatThrownBy(refused::get).hasCauseInstanceOf(IOException.class);
    } finally {
      executor.shutdown();
    }

    for (Caller caller : callers) {
      // Linux may drop a half-open connection without a reset. Only a caller that sends gets one.
      caller.beginGreeting();
      caller.awaitHangUp();
      caller.close();
    }
  }

  /** Somebody at the port, by a blocking socket. */
  private final class Caller implements AutoCloseable {
    private final Socket socket = new Socket();
    private final DataInputStream in;

    Caller() throws IOException {
      try {
        socket.connect(new InetSocketAddress(address.getIp(), address.getPort()), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(socket.getInputStream());
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    }

    String greet(PeerGreeting greeting) throws IOException {
      send(greeting.encode(ByteBufAllocator.DEFAULT));
      return PeerGreeting.Reply.decode(frame()).first();
    }

    void beginGreeting() {
      try {
        socket.getOutputStream().write(0);
      } catch (IOException e) {
        // The server was faster to hang up.
      }
    }

    void send(int number, Message request) throws IOException {
      send(PeerMessage.encode(ByteBufAllocator.DEFAULT, number, request));
    }

    void sendIfPossible(Message request) {
      try {
        send(1, request);
      } catch (IOException e) {
        // The server was faster to hang up.
      }
    }

    void send(ByteBuf bytes) throws IOException {
      try {
        bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
      } finally {
        bytes.release();
      }
    }

    Message receive(int number) throws IOException {
      ByteBuf frame = frame();
      PeerMessage type = PeerMessage.of(frame.readUnsignedByte());
      assertThat(frame.readInt()).isEqualTo(number);
      return type.decode(frame, frame.readableBytes());
    }

    private ByteBuf frame() throws IOException {
      byte[] content = new byte[in.readInt()];
      in.readFully(content);
      return Unpooled.wrappedBuffer(content);
    }

    /** Waits until the other side has closed the connection; fails if it answers instead. */
    void awaitHangUp() throws IOException {
      try {
        assertThat(in.read()).isEqualTo(-1);
      } catch (java.net.SocketTimeoutException e) {
        throw e;
      } catch (java.net.SocketException e) {
        // Reset, because the server had not read everything.
      }
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
