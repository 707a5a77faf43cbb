import { expect, it } from "vitest"
import { micros } from "../../core/base/time.ts"
import type { Hop } from "../../worker/protocol/protocol.ts"
import { shownHops, categoryOfHop } from "./packet-categories.ts"

const hop = (kind: string, rest: Partial<Hop> = {}): Hop => ({
  id: 1,
  from: "node-1",
  to: "control-plane",
  fromProcess: "",
  toProcess: "",
  sentAt: micros(0),
  arrivesAt: micros(1),
  kind,
  label: "",
  followed: false,
  lost: false,
  ...rest,
})

it("classifies messages by category", () => {
  expect(
    [
      hop("request"),
      hop("request", { heartbeat: true }),
      hop("datagram"),
      hop("visit"),
      hop("failure"),
      hop("watch"),
    ].map(categoryOfHop),
  ).toEqual(["api", "heartbeats", "dns", "requests", "requests", "api"])
})

it("omits hidden categories, except for messages that the user caused", () => {
  const all = [hop("request"), hop("request", { followed: true }), hop("visit")]
  expect(shownHops(all, [])).toBe(all)
  expect(shownHops(all, ["api"])).toEqual([all[1], all[2]])
})
