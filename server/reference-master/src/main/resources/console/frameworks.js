/** The frameworks that run tasks on the cluster. */
import {element} from "./element.js";
import {get} from "./http.js";
import {link} from "./router.js";
import {named, table} from "./components.js";
import {exact} from "./text.js";
import {count, duration, number} from "./format.js";

const MAX_ROWS = 500;

export async function frameworks() {
  const {frameworks} = await get("frameworks");
  return {
    title: "Frameworks",
    content: [
      element("p", {class: "soft"}, count(frameworks.length, "framework"),
        frameworks.length > MAX_ROWS && [`; showing the first ${number(MAX_ROWS)}. `, element("a", {href: link("records", "framework")}, "All of them")]),
      table("frameworks", ["Framework", "ID", "User", "Roles", "Failover timeout"], frameworks.slice(0, MAX_ROWS).map(one => [
        one.id, element("b", null, named(one.name)), named(one.id), named(one.user || "–"), (one.roles ?? []).map(exact).join(", ") || "–",
        one.failoverTimeout ? duration(one.failoverTimeout) : "none",
      ])),
    ],
  };
}
