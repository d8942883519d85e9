package dev.lockstep.protocol;

/** The payload of a frame: a client's request or a node's response. */
public sealed interface Message permits ClientMessage, ServerMessage {
  MessageType type();

  /** Writes the message without its frame. */
  void encode(WireWriter out);
}
