package dev.lockstep.jdbc.link;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.protocol.scram.ChannelBinding;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * Sends and receives frames over a blocking socket. A partly received frame survives a read
 * timeout. Not thread-safe, except for {@link #close}.
 */
final class FrameSocket implements Closeable {
  private static final int BUFFER_BYTES = 16 << 10;

  /** A write buffer that has grown beyond this size is discarded after use. */
  private static final int KEPT_WRITER_BYTES_MAX = 1 << 20;

  /**
   * The chunk size for writes. A write of this size fits in the socket buffers, so it does not
   * block even if the node has stopped reading.
   */
  private static final int PART_BYTES = 64 << 10;

  /** The timeout for writing one chunk. */
  private static final int PART_SECONDS_MAX = 5;

  private final Socket socket;

  /** The socket used for I/O: {@code socket} itself, or a TLS socket layered over it. */
  private final Socket stream;

  private final InputStream in;
  private final OutputStream out;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int limit;
  private WireWriter writer = new WireWriter();

  /**
   * The buffer for the frame being received, or null until the frame's length prefix has arrived.
   */
  private byte[] content;

  private int contentBytes;
  private int timeoutMillis;

  /**
   * Connects to a node.
   *
   * @param tls the TLS settings, or null for plaintext
   */
  FrameSocket(NodeAddress address, int connectTimeoutMillis, boolean keepAlive, TlsClient tls)
      throws IOException {
    try {
      socket =
          SocketConnector.to(
              InetAddress.getAllByName(address.host()),
              address.port(),
              connectTimeoutMillis,
              keepAlive);
    } catch (UnknownHostException e) {
      throw new IOException(address + ": unknown host", e);
    } catch (IOException e) {
      throw new IOException(address + ": " + e.getMessage(), e);
    }
    try {
      if (tls == null) {
        stream = socket;
      } else {
        socket.setSoTimeout(Math.max(1, connectTimeoutMillis));
        stream = tls.wrap(socket, address);
      }
      in = stream.getInputStream();
      out = stream.getOutputStream();
    } catch (IOException e) {
      close();
      throw new IOException(address + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns a hash of the node's TLS certificate, which ties the SCRAM login to this connection
   * (channel binding). Returns null without TLS.
   */
  byte[] channelBinding() throws IOException {
    return stream instanceof SSLSocket tls
        ? ChannelBinding.of(tls.getSession().getPeerCertificates()[0])
        : null;
  }

  /**
   * Sends a message as one frame.
   *
   * @throws ProtocolException if the message is too large; nothing was sent
   */
  void send(int requestId, Message message) throws IOException {
    writer.reset();
    try {
      Frame.encode(writer, requestId, message);
      write(writer.buffer(), writer.size());
    } finally {
      if (writer.buffer().length > KEPT_WRITER_BYTES_MAX) {
        writer = new WireWriter();
      }
    }
  }

  /**
   * Writes a frame with a timeout, which sockets do not offer for writes. A large frame is written
   * in chunks, and a timer closes the socket if a chunk blocks for too long.
   */
  private void write(byte[] frame, int length) throws IOException {
    if (length <= PART_BYTES) {
      out.write(frame, 0, length);
      return;
    }
    for (int sent = 0; sent < length; sent += PART_BYTES) {
      CompletableFuture<Boolean> stuck = new CompletableFuture<>();
      var unused =
          stuck
              .completeOnTimeout(true, PART_SECONDS_MAX, TimeUnit.SECONDS)
              .thenAccept(isStuck -> {
                if (isStuck) {
                  close();
                }
              });
      try {
        out.write(frame, sent, Math.min(PART_BYTES, length - sent));
      } catch (IOException e) {
        throw stuck.isDone()
            ? new IOException("the node does not take the rest of a request", e)
            : e;
      } finally {
        stuck.complete(false);
      }
    }
  }

  /**
   * Waits for a frame from the node.
   *
   * @return the frame, or null on timeout; the next call continues a partly received frame
   */
  Frame receive(int waitMillis) throws IOException {
    if (waitMillis != timeoutMillis) {
      stream.setSoTimeout(waitMillis);
      timeoutMillis = waitMillis;
    }
    try {
      while (!isComplete()) {
        read();
      }
    } catch (SocketTimeoutException e) {
      return null;
    }
    byte[] complete = content;
    content = null;
    contentBytes = 0;
    try {
      return Frame.decodeFromServer(complete);
    } catch (ProtocolException e) {
      throw new IOException("the node's answer is malformed: " + e.getMessage(), e);
    }
  }

  private boolean isComplete() throws IOException {
    if (content == null && limit - position >= Frame.LENGTH_BYTES) {
      int length =
          (buffer[position] & 0xFF) << 24
              | (buffer[position + 1] & 0xFF) << 16
              | (buffer[position + 2] & 0xFF) << 8
              | (buffer[position + 3] & 0xFF);
      try {
        content = new byte[Frame.checkLength(length, Limits.FRAME_BYTES_MAX)];
      } catch (ProtocolException e) {
        throw new IOException("this is not a Lockstep node: " + e.getMessage(), e);
      }
      position += Frame.LENGTH_BYTES;
    }
    if (content == null) {
      return false;
    }
    int copied = Math.min(limit - position, content.length - contentBytes);
    System.arraycopy(buffer, position, content, contentBytes, copied);
    position += copied;
    contentBytes += copied;
    return contentBytes == content.length;
  }

  private void read() throws IOException {
    int bytes;
    if (content != null && content.length - contentBytes > BUFFER_BYTES) {
      // Read a large frame directly into its array, bypassing the buffer.
      bytes = in.read(content, contentBytes, content.length - contentBytes);
      contentBytes += Math.max(0, bytes);
    } else {
      System.arraycopy(buffer, position, buffer, 0, limit - position);
      limit -= position;
      position = 0;
      bytes = in.read(buffer, limit, buffer.length - limit);
      limit += Math.max(0, bytes);
    }
    if (bytes < 0) {
      throw new EOFException("the node closed the connection");
    }
  }

  @Override
  public void close() {
    try {
      // Close the raw socket, since closing the TLS socket could block while sending close_notify.
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way, and no data was lost.
      DriverLog.fine("closing a socket failed", e);
    }
  }
}
