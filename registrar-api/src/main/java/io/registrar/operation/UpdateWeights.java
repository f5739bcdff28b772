package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Weight;
import java.util.List;
import java.util.Optional;

/**
 * [For embedders] Sets the weights of the given roles atomically, and keeps all others. An
 * identical weight changes nothing.
 *
 * @param weights one per role
 */
public record UpdateWeights(List<Weight> weights) implements Operation<List<Weight>> {
  public UpdateWeights {
    weights = List.copyOf(weights);
  }

  @Override
  public List<Weight> perform(RegistryEdit edit) throws Refusal {
    for (Weight weight : weights) {
      if (!edit.get(Weight.TYPE, weight.role()).equals(Optional.of(weight))) {
        edit.put(Weight.TYPE, weight);
        edit.decision("weight set", Weight.TYPE, weight.role(), String.valueOf(weight.weight()));
      }
    }
    return weights;
  }
}
