import { expect, test } from "vitest"
import { parse } from "yaml"
import { changedManifest } from "./manifest.ts"
import { answerObjectEdit } from "./object-edit.ts"

test("each field of a change replaces the object's, and null removes it", () => {
  const live = { apiVersion: "v1", kind: "Service", metadata: { name: "web" } }
  const spec = { selector: { app: "web", tier: "a" }, externalName: "a.example", externalIPs: ["192.0.2.1"] }
  const change = { selector: { app: "shop" }, externalName: null, absent: null }
  expect(parse(changedManifest({ ...live, spec }, ["spec"], change))).toEqual({
    ...live,
    spec: { selector: { app: "shop" }, externalIPs: ["192.0.2.1"] },
  })
})

test.each([
  [{}, "/etc/fstab", { text: "swap" }],
  [{}, "/etc/absent", {}],
  [{ condition: "down" }, "/etc/fstab", {}],
  [{ removed: true }, "/etc/fstab", {}],
  [{ spec: { name: "node-2" } }, "/etc/fstab", {}],
])("on a machine with %j, the file %s is %j", (more, path, answer) => {
  const host = { spec: { name: "node-1" }, condition: "up", disk: { view: new Map([["/etc/fstab", "swap"]]) }, ...more }
  expect(answerObjectEdit({ hosts: [host] } as never, { wants: "file", host: "node-1", path })).toEqual(answer)
})
