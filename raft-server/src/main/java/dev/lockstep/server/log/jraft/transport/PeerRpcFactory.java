package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/** Has the engine call other members by {@link RaftRpcClient}; it finds this class by its name. */
@SPI(name = "lockstep", priority = 1)
public final class PeerRpcFactory implements RaftRpcFactory {
  @Override
  public void registerProtobufSerializer(String className, Object... arguments) {
    // PeerMessage knows them all.
  }

  @Override
  public RpcClient createRpcClient(ConfigHelper<RpcClient> configuration) {
    return new RaftRpcClient();
  }

  @Override
  public RpcServer createRpcServer(Endpoint address, ConfigHelper<RpcServer> configuration) {
    throw new UnsupportedOperationException("PeerServer is the server");
  }
}
