import { describe, expect, it } from "vitest"
import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { Laptop } from "../../../dev/testing/laptop.ts"

const job = (name: string, script: string, spec: object = {}, restartPolicy = "Never"): object => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name },
  spec: {
    template: {
      spec: {
        restartPolicy,
        terminationGracePeriodSeconds: 1,
        containers: [{ name: "main", image: "busybox:1.37", command: ["sh", "-c", script] }],
      },
    },
    ...spec,
  },
})

/** Applies these Jobs and runs the cluster for the given time. */
function runJobs(jobs: readonly object[], seconds: number): Laptop {
  const laptop = new Laptop()
  laptop.exec("kubectl apply -f -", seconds, JSON.stringify({ apiVersion: "v1", kind: "List", items: jobs }))
  return laptop
}

const read = <T>(laptop: Laptop, what: string): T =>
  JSON.parse(laptop.exec(`kubectl get ${what} -o json`).replace(/\[0\]$/, "")) as T
const conditionsOf = (laptop: Laptop, name: string): readonly string[] =>
  (read<Job>(laptop, `job ${name}`).status?.conditions ?? []).map(({ type, reason }) => `${type} ${reason}`)

describe("a Job", () => {
  it("runs `parallelism` Pods at once until enough have succeeded, and counts each once @medium", () => {
    const laptop = runJobs([job("work", "sleep 1", { completions: 5, parallelism: 2 })], 40)
    expect(read<Job>(laptop, "job work").status).toMatchObject({
      succeeded: 5,
      ready: 0,
      terminating: 0,
      uncountedTerminatedPods: {},
    })
    expect(conditionsOf(laptop, "work")).toEqual([
      "SuccessCriteriaMet CompletionsReached",
      "Complete CompletionsReached",
    ])
    expect(
      read<{ readonly items: readonly Pod[] }>(laptop, "pods -l job-name=work").items.map(
        ({ metadata }) => metadata.finalizers ?? [],
      ),
    ).toEqual([[], [], [], [], []])
  })

  it("retries with back-off, and fails at its backoffLimit or deadline @medium", () => {
    const laptop = runJobs(
      [job("bad", "exit 1", { backoffLimit: 1 }), job("slow", "sleep 600", { activeDeadlineSeconds: 3 })],
      5,
    )
    expect(conditionsOf(laptop, "bad")).toEqual([])
    laptop.run(20)
    expect(conditionsOf(laptop, "bad")).toEqual(["FailureTarget BackoffLimitExceeded", "Failed BackoffLimitExceeded"])
    expect(conditionsOf(laptop, "slow")).toEqual(["FailureTarget DeadlineExceeded", "Failed DeadlineExceeded"])
    expect(laptop.exec("kubectl get pods --no-headers -l job-name=bad").split("\n")).toHaveLength(3)
  })

  it("is deleted with its Pods after ttlSecondsAfterFinished @medium", () => {
    const laptop = runJobs([job("brief", "exit 0", { ttlSecondsAfterFinished: 30 }), job("kept", "exit 0")], 12)
    expect(laptop.exec("kubectl get jobs,pods -o name").match(/brief/g)).toHaveLength(2)
    laptop.run(30)
    expect(laptop.exec("kubectl get jobs,pods -o name")).toMatch(/^job.batch\/kept\npod\/kept-\w+\n/)
  })

  it("gives each Pod its index, creates none while suspended, and deletes its Pods when deleted @medium", () => {
    const laptop = runJobs(
      [
        job("each", "echo $JOB_COMPLETION_INDEX; sleep 600", {
          completions: 2,
          parallelism: 2,
          completionMode: "Indexed",
          suspend: true,
        }),
      ],
      8,
    )
    expect(laptop.exec("kubectl get pods")).toContain("No resources found")
    laptop.exec(`kubectl patch job each -p '{"spec":{"suspend":false}}'`, 10)
    const { items } = read<{ readonly items: readonly Pod[] }>(laptop, "pods")
    expect(items.map(({ metadata }) => laptop.exec(`kubectl logs ${metadata.name}`)).toSorted()).toEqual([
      "0\n[0]",
      "1\n[0]",
    ])
    laptop.exec("kubectl delete job each", 10)
    expect(laptop.exec("kubectl get pods")).toContain("No resources found")
  })
})
