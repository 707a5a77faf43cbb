import { Play } from "lucide-react"
import { expect, test } from "vitest"
import { find, type Target } from "./find.ts"

const action = (name: string, line?: string) => ({
  id: name,
  icon: Play,
  name,
  run: () => {},
  ...(line === undefined ? {} : { line }),
})
const names = (query: string, targets: readonly Target[]): readonly string[] =>
  find([action("Play or pause"), action("Go to the diagram")], targets, query).map(({ name, of }) =>
    of === undefined ? name : `${name}: ${of}`,
  )
const node = (name: string): Target => ({
  name,
  aliases: ["kubelet"],
  actions: () => [action("Crash the machine"), action("Stop kubelet"), action("Delete", `kubectl delete node/${name}`)],
})

test("an empty query lists the page's actions; otherwise, actions on any target that match every word", () => {
  const targets = [node("node-1"), node("node-2")]
  expect(names(" ", targets)).toEqual(["Play or pause", "Go to the diagram"])
  expect(names("node-2 crash", targets)).toEqual(["Crash the machine: node-2"])
  expect(names("kubectl delete", targets)).toEqual(["Delete: node-1", "Delete: node-2"])
  expect(names("nothing of the kind", targets)).toEqual([])
})

test("ranks names that start with the first word first", () => {
  expect(names("p", [node("pod")]).slice(0, 2)).toEqual(["Play or pause", "Stop kubelet: pod"])
})

test("among ten thousand targets, builds actions only for those that the query names", () => {
  let made = 0
  const many = Array.from({ length: 10_000 }, (_, i): Target => ({
    ...node(`node-${i}`),
    actions: () => (made++, node(`node-${i}`).actions()),
  }))
  expect(names("crash node-777", many)).toContain("Crash the machine: node-777")
  expect(names("stop kubelet", many)).toContain("Stop kubelet: node-0")
  expect(names("kubectl delete node/node-9999", many)).toEqual(["Delete: node-9999"])
  expect(made).toBeLessThan(2_000)
})
