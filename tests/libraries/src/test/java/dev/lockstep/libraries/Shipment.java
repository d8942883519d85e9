package dev.lockstep.libraries;

import org.flowable.engine.delegate.DelegateExecution;
import org.flowable.engine.delegate.JavaDelegate;

/** A step of a process; Flowable makes it by its name. */
public final class Shipment implements JavaDelegate {
  @Override
  public void execute(DelegateExecution execution) {
    Effects.add("shipped " + execution.getProcessInstanceBusinessKey());
  }
}
