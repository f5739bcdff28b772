/** The quotas and weights of roles. */
import {tryGet} from "./http.js";
import {named, orError, section, table} from "./components.js";
import {amounts, given} from "./format.js";

export async function roles() {
  const [quota, weights] = await Promise.all(["quota", "weights"].map(tryGet));
  return {
    title: "Quota and weights",
    content: [
      section("Quota", orError(quota, ({quotas}) => table("quotas", ["Role", "Guarantee", "Limit"],
        quotas.map(one => [one.role, named(one.role), amounts(one.guarantees) || "–", amounts(one.limits) || "–"])))),
      section("Weights", orError(weights, ({weights}) => table("weights", ["Role", "Weight"],
        weights.map(one => [one.role, named(one.role), given(one.weight)])))),
    ],
  };
}
