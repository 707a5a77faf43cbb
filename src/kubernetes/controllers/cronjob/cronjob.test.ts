import { expect, it } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"

const path = "/apis/batch/v1/namespaces/default/cronjobs"
const cron = (name: string, spec: object = {}): object => {
  const template = templateOf({ app: name }) as { readonly spec: object }
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name },
    spec: {
      schedule: "* * * * *",
      jobTemplate: { spec: { template: { ...template, spec: { ...template.spec, restartPolicy: "Never" } } } },
      ...spec,
    },
  }
}

it("creates a Job every minute, skips with Forbid, deletes the old Job with Replace, and creates none while suspended @medium", () => {
  const world = new Workloads()
  for (const object of [
    cron("all"),
    cron("one", { concurrencyPolicy: "Forbid" }),
    cron("new", { concurrencyPolicy: "Replace" }),
    cron("rests", { suspend: true }),
  ])
    world.create(path, object)
  const jobs = (): readonly string[] =>
    world.all("Job").map(({ metadata }) => (metadata as { readonly name: string }).name)
  world.execute("run 60s")
  const [first] = /\d+$/.exec(jobs()[0] ?? "") ?? []
  expect(jobs()).toEqual([`all-${first}`, `new-${first}`, `one-${first}`])
  world.execute("run 60s")
  const second = Number(first) + 1
  expect(jobs()).toEqual([`all-${first}`, `all-${second}`, `new-${second}`, `one-${first}`])
  const events = world
    .all("Event")
    .filter(({ source }) => (source as JsonObject | undefined)?.["component"] === "cronjob-controller")
    .map(({ reason, involvedObject }) => `${(involvedObject as JsonObject)["name"] as string} ${reason as string}`)
  expect(events).toEqual(
    expect.arrayContaining(["one JobAlreadyActive", "new SuccessfulDelete", "all SuccessfulCreate"]),
  )
})
