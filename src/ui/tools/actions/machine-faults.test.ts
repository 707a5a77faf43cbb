import { expect, test } from "vitest"
import { hostActions, processActions } from "./machine-faults.ts"

const names = (actions: readonly { readonly type: string }[]): string => actions.map(({ type }) => type).join(" ")

test("offers only the machine actions that its state allows", () => {
  const host = { name: "node-1", condition: "up", cut: false } as const
  expect(names(hostActions(host))).toBe("host/crash host/hang host/restart link/partition")
  expect(names(hostActions({ ...host, cut: true }))).toBe("host/crash host/hang host/restart link/heal")
  expect(names(hostActions({ ...host, condition: "hung" }))).toBe("host/resume host/crash host/restart link/partition")
  expect(names(hostActions({ ...host, condition: "down" }))).toBe("host/restart link/partition")
})

test("offers only the process actions that its state allows, and none on a machine that is off or frozen", () => {
  const host = { name: "node-1", condition: "up" } as const
  const offered = (condition: "running" | "hung" | "ended" | "stopped"): string =>
    names(processActions(host, { name: "kubelet", condition }))
  expect(offered("running")).toBe("process/kill process/stop process/hang")
  expect(offered("hung")).toBe("process/resume process/kill process/stop")
  expect(offered("ended")).toBe("process/start process/stop")
  expect(offered("stopped")).toBe("process/start")
  expect(names(processActions(host, { name: "kube-proxy", condition: "running", inContainer: true }))).toBe(
    "process/kill process/hang",
  )
  expect(processActions({ name: "node-1", condition: "hung" }, { name: "kubelet", condition: "running" })).toEqual([])
})
