import { expect, test } from "vitest"
import { aspects, type Change } from "./change.ts"
import { isAccepted } from "./rules.ts"

const change: Change = {
  kind: "Pod",
  namespace: "shop",
  name: "web-1",
  scopes: ["shop", "node-1"],
  aspect: "requests",
  details: ["cpu", "lowered"],
  text: "",
}

test.each([
  ["Pod/web", false],
  ["Job/web-1", false],
  ["*/w*b*1", true],
  ["Pod/eb*", false],
  ["Pod/*web", false],
  ["Pod/*b*e*", false],
  ["Pod/web-*-1", false],
  ["Pod/* image requests", true],
  ["Pod/* requests:memory|cpu", true],
  ["Pod/* requests:*:removed", false],
])("%s accepts a lower CPU request of the Pod web-1: %s", (entry, accepted) => {
  expect(isAccepted({ allow: [entry] }, change)).toBe(accepted)
})

test("an entry must name the aspects that no task needs by the way", () => {
  const refused = aspects.filter((aspect) => !isAccepted({ allow: ["Pod/*"] }, { ...change, aspect }))
  expect(refused.join(" ")).toBe(
    "handmade reclaim files leak revision plugins tls privileges hostPath kubelet credentials reboot manifests temporary",
  )
})

test("an entry for one Secret does not accept a new one", () => {
  expect(isAccepted({ allow: ["Secret/old"] }, { ...change, kind: "Secret", aspect: "created" })).toBe(false)
})

test("a user's name may contain a slash", () => {
  expect(isAccepted({ allow: ["User/team/ann"] }, { ...change, kind: "User", namespace: "", name: "team/ann" })).toBe(
    true,
  )
})

test("a change counts if any of its scopes is listed", () => {
  expect(isAccepted({ scope: ["other", "node-*"] }, change)).toBe(false)
})
