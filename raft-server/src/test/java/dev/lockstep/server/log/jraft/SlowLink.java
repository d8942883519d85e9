package dev.lockstep.server.log.jraft;

import dev.lockstep.server.disk.TransferThrottle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The way to one member, as slow as the network that it shares with others. All connections take
 * their turns, a few kilobytes at a time.
 */
final class SlowLink implements AutoCloseable {
  private static final int PIECE_BYTES = 16 << 10;

  private final TransferThrottle network;
  private final InetSocketAddress destination;
  private final ServerSocket entrance;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  SlowLink(int entrancePort, int destinationPort, TransferThrottle network) throws IOException {
    this.network = network;
    this.destination = new InetSocketAddress(InetAddress.getLoopbackAddress(), destinationPort);
    this.entrance = new ServerSocket(entrancePort, 50, InetAddress.getLoopbackAddress());
    run(this::accept);
  }

  /** Where the member listens. */
  InetSocketAddress destination() {
    return destination;
  }

  private static void run(Runnable task) {
    Thread thread = new Thread(task, "slow-link");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket from = entrance.accept();
        open.add(from);
        run(() -> connect(from));
      }
    } catch (IOException e) {
      // Closed.
    }
  }

  private void connect(Socket from) {
    try {
      Socket to = new Socket();
      open.add(to);
      // Little may be on the way outside of the network.
      from.setReceiveBufferSize(PIECE_BYTES);
      to.setSendBufferSize(PIECE_BYTES);
      to.connect(destination);
      to.setTcpNoDelay(true);
      from.setTcpNoDelay(true);
      run(() -> carry(to, from));
      carry(from, to);
    } catch (IOException e) {
      close(from);
    }
  }

  private void carry(Socket from, Socket to) {
    byte[] piece = new byte[PIECE_BYTES];
    try {
      for (int read = from.getInputStream().read(piece);
          read >= 0;
          read = from.getInputStream().read(piece)) {
        network.pass(read);
        to.getOutputStream().write(piece, 0, read);
      }
    } catch (IOException e) {
      // One side has hung up.
    } finally {
      close(from);
      close(to);
    }
  }

  private void close(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      entrance.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    open.forEach(this::close);
  }
}
