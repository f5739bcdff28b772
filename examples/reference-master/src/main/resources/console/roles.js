/** The quotas and weights of roles. */
import {tryToAsk} from "./ask.js";
import {known, part, table} from "./part.js";
import {pairs, rough} from "./words.js";

export async function roles() {
  const [quota, weights] = await Promise.all(["quota", "weights"].map(tryToAsk));
  return {
    title: "Quota and weights",
    content: [
      part("Quota", known(quota, ({quotas}) => table("quotas", ["Role", "Guaranteed at least", "At most"],
        quotas.map(one => [one.role, one.role, amounts(one.guarantees), amounts(one.limits)])))),
      part("Weights", known(weights, ({weights}) => table("weights", ["Role", "Weight"],
        weights.map(one => [one.role, one.role, rough(one.weight)])))),
    ],
  };
}

const amounts = resources => pairs(resources).map(([name, amount]) => `${rough(amount)} ${name}`).join(", ") || "–";
