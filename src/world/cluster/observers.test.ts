// What can be read from outside the simulation, from hand-built states.
import { expect, test } from "vitest"
import { memberRoles } from "./observe-raft.ts"
import { errorOf } from "./outcomes.ts"
import { tablesIn } from "./service-rules.ts"

test("a voting etcd member is down unless it runs, and electing while it knows no leader", () => {
  const members = [...["a", "b", "c", "d", ""].map((name) => ({ name })), { name: "new", learner: true }]
  const member = (name: string, role: string, leader: string) => ({
    name,
    leader,
    group: { role, isVoter: name !== "new", membership: { members } },
  })
  const running = [member("a", "leader", "a"), member("b", "follower", "a"), member("c", "follower", "")]
  const roles = memberRoles({ inspect: () => [...running, member("new", "follower", "a"), {}] } as never)
  expect(Object.fromEntries(roles)).toEqual({ a: "leader", b: "follower", c: "electing", d: "down" })
})

test.each([
  [undefined, "error: denied\n", undefined],
  ["exit code 1", 'pods "a" not found\n', 'pods "a" not found\n'],
  ["exit code 0", "Warning: an error may follow\n", undefined],
  ["exit code 0", 'Error from server: pods "a" not found\nerror: "a" already exists\n', undefined],
  ["exit code 0", 'Error from server: pods "a" not found\nError: denied\n', "Error: denied\n"],
])("the error of a command that ends with %s and prints %j", (end, printed, error) => {
  const outcomes = new Map(Object.entries({ "end/a": end, "stderr/a": printed }))
  expect(errorOf({ outcomes } as never, "a")).toBe(error)
})

test("only running nodes of this worker have rules", () => {
  const host = (name: string, role: string, more = {}) => ({
    id: name,
    spec: { name, facts: { role } },
    condition: "up",
    actors: [{ state: { network: { tables: {} } } }],
    ...more,
  })
  const hosts = [
    host("a", "worker"),
    host("b", "control-plane"),
    host("laptop", "laptop"),
    host("off", "worker", { condition: "down" }),
    host("gone", "worker", { removed: true }),
    host("elsewhere", "worker"),
  ]
  expect([...tablesIn({ hosts, owns: (id: string) => id !== "elsewhere" } as never).keys()]).toEqual(["a", "b"])
})
