package dev.lockstep.testkit;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.WireWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;

/** Fetches a node's status over a new connection. */
final class NodeStatusClient {
  /** Long enough for a node on an overloaded machine. Only a paused node makes a caller wait. */
  private static final int TIMEOUT_MILLIS = 10_000;

  private NodeStatusClient() {}

  /**
   * Returns the node's status values by name.
   *
   * @throws IOException if the node does not respond or rejects the request
   */
  static Map<String, String> ask(String host, int port, String database) throws IOException {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      send(
          socket,
          1,
          new ClientMessage.Hello(Frame.OLDEST_VERSION, Frame.VERSION, database, "", Map.of()));
      answerTo(socket, 1);
      send(socket, 2, new AdminRequest.GetStatus());
      Message answer = answerTo(socket, 2);
      if (answer instanceof AdminResponse.StatusReport report) {
        return report.values();
      }
      throw new IOException("no status but " + answer);
    }
  }

  private static void send(Socket socket, int requestId, Message message) throws IOException {
    WireWriter out = new WireWriter();
    Frame.encode(out, requestId, message);
    socket.getOutputStream().write(out.buffer(), 0, out.size());
  }

  /** Reads the response to a request, skipping unsolicited messages. */
  private static Message answerTo(Socket socket, int requestId) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    while (true) {
      byte[] content = new byte[Frame.checkLength(in.readInt(), Limits.FRAME_BYTES_MAX)];
      in.readFully(content);
      Frame frame = Frame.decodeFromServer(content);
      if (frame.requestId() == requestId) {
        return frame.message();
      }
    }
  }
}
