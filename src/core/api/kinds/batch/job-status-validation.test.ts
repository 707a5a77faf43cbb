import { expect, test } from "vitest"
import { fieldErrorText } from "../../field-error.ts"
import { instant } from "../../../base/instant.ts"
import type { Job } from "./job-types.ts"
import { job } from "./job.ts"

type Spec = NonNullable<Job["spec"]>
type Status = NonNullable<Job["status"]>

const [early, late] = ["2026-01-01T10:00:00Z", "2026-01-01T11:00:00Z"]
const is = (...types: string[]): NonNullable<Status["conditions"]> => types.map((type) => ({ type, status: "True" }))
const done: Status = {
  conditions: is("SuccessCriteriaMet", "Complete"),
  startTime: early,
  completionTime: late,
  succeeded: 1,
}
const indexed: Partial<Spec> = { completionMode: "Indexed", completions: 5, parallelism: 2 }

/** The errors that a 1.36 server returns for an update from the first status to the second. */
const cases: readonly (readonly [
  name: string,
  spec: Partial<Spec>,
  before: Status,
  after: Status,
  errors: readonly string[],
])[] = [
  ["successful completion", {}, { startTime: early, active: 1 }, done, []],
  [
    "negative counts",
    {},
    {},
    { active: -1, succeeded: -1, failed: -1, ready: -1, terminating: -1 },
    [
      "status.active: Invalid value: -1: must be greater than or equal to 0",
      "status.succeeded: Invalid value: -1: must be greater than or equal to 0",
      "status.failed: Invalid value: -1: must be greater than or equal to 0",
      "status.ready: Invalid value: -1: must be greater than or equal to 0",
      "status.terminating: Invalid value: -1: must be greater than or equal to 0",
      "status.failed: Invalid value: -1: cannot decrease the failed counter",
      "status.succeeded: Invalid value: -1: cannot decrease the succeeded counter",
    ],
  ],
  [
    "a Pod that is counted twice",
    {},
    {},
    { uncountedTerminatedPods: { succeeded: ["a", "", "a"], failed: ["a"] } },
    [
      'status.uncountedTerminatedPods.succeeded[1]: Invalid value: "": must not be empty',
      'status.uncountedTerminatedPods.succeeded[2]: Duplicate value: "a"',
      'status.uncountedTerminatedPods.failed[0]: Duplicate value: "a"',
    ],
  ],
  [
    "both ends at once",
    {},
    {},
    { conditions: is("Complete", "Failed", "FailureTarget", "SuccessCriteriaMet") },
    [
      "status.conditions: Invalid value: cannot set Complete=True and Failed=true conditions",
      "status.conditions: Invalid value: cannot set Complete=True and FailureTarget=true conditions",
      "status.completionTime: Required value: completionTime is required for Complete jobs",
      "status.startTime: Required value: startTime is required for finished job",
      "status.conditions: Invalid value: cannot set SuccessCriteriaMet=True and Failed=true conditions",
      "status.conditions: Invalid value: cannot set SuccessCriteriaMet=True and FailureTarget=true conditions",
    ],
  ],
  [
    "completion without its preceding condition",
    {},
    {},
    { ...done, conditions: is("Complete") },
    [
      "status.conditions: Invalid value: cannot set Complete=True condition without the SuccessCriteriaMet=true condition",
    ],
  ],
  [
    "failure without its preceding condition",
    {},
    {},
    { conditions: is("Failed"), startTime: early },
    ["status.conditions: Invalid value: cannot set Failed=True condition without the FailureTarget=true condition"],
  ],
  [
    "an end that leaves things behind",
    {},
    {},
    { ...done, active: 1, terminating: 1, uncountedTerminatedPods: { failed: ["a"] } },
    [
      "status.active: Invalid value: 1: active>0 is invalid for finished job",
      'status.uncountedTerminatedPods: Invalid value: {"Succeeded":null,"Failed":["a"]}: must be empty for finished job',
      "status.terminating: Invalid value: 1: terminating>0 is invalid for finished job",
    ],
  ],
  [
    "an end before the beginning",
    {},
    {},
    { ...done, startTime: late, completionTime: early },
    ['status.completionTime: Invalid value: "2026-01-01T10:00:00Z": must be equal to or after `startTime`'],
  ],
  [
    "an end without times",
    {},
    {},
    { conditions: is("Complete", "SuccessCriteriaMet") },
    [
      "status.completionTime: Required value: completionTime is required for Complete jobs",
      "status.startTime: Required value: startTime is required for finished job",
    ],
  ],
  [
    "a time of an end that is none",
    {},
    {},
    { startTime: early, completionTime: late },
    [
      'status.completionTime: Invalid value: "2026-01-01T11:00:00Z": cannot set completionTime when there is no Complete=True condition',
    ],
  ],
  [
    "more ready Pods than there are",
    {},
    {},
    { active: 1, ready: 2 },
    ["status.ready: Invalid value: 2: cannot set more ready pods than active"],
  ],
  [
    "indexes of a Job that has none",
    {},
    {},
    { completedIndexes: "0", failedIndexes: "0" },
    [
      'status.completedIndexes: Invalid value: "0": cannot set non-empty completedIndexes when non-indexed completion mode',
      'status.failedIndexes: Invalid value: "0": cannot set non-null failedIndexes when backoffLimitPerIndex is null',
      'status.failedIndexes: Invalid value: "0": failedIndexes and completedIndexes overlap at index: 0',
    ],
  ],
  [
    "indexes that cannot be read",
    { ...indexed, backoffLimitPerIndex: 1 },
    {},
    { completedIndexes: "3-1", failedIndexes: "7" },
    [
      'status.completedIndexes: Invalid value: "3-1": error parsing completedIndexes: non-increasing order, previous: 3, current: 1',
      'status.failedIndexes: Invalid value: "7": error parsing failedIndexes: too large index: "7"',
    ],
  ],
  [
    "indexes that succeeded and failed",
    { ...indexed, backoffLimitPerIndex: 1 },
    {},
    { completedIndexes: "0,2-4", failedIndexes: "1,3" },
    ['status.failedIndexes: Invalid value: "1,3": failedIndexes and completedIndexes overlap at index: 3'],
  ],
  [
    "an end that is taken back",
    {},
    done,
    { startTime: late },
    [
      "status.conditions: Invalid value: cannot disable the terminal Complete=True condition",
      "status.succeeded: Invalid value: 0: cannot decrease the succeeded counter",
      'status.startTime: Invalid value: "2026-01-01T11:00:00Z": field is immutable for unsuspended job once set',
      "status.conditions: Invalid value: cannot disable the SuccessCriteriaMet=True condition",
    ],
  ],
  [
    "another time of the end",
    {},
    done,
    { ...done, completionTime: "2026-01-01T12:00:00Z" },
    ['status.completionTime: Invalid value: "2026-01-01T12:00:00Z": field is immutable'],
  ],
  [
    "counters that fall",
    {},
    { failed: 2, succeeded: 2 },
    { failed: 1, succeeded: 1 },
    [
      "status.failed: Invalid value: 1: cannot decrease the failed counter",
      "status.succeeded: Invalid value: 1: cannot decrease the succeeded counter",
    ],
  ],
  [
    "fewer successes of a Job that has become smaller",
    { ...indexed, parallelism: 5 },
    { succeeded: 2 },
    { succeeded: 1 },
    [],
  ],
  [
    "a new beginning",
    {},
    { startTime: early },
    { startTime: late },
    ['status.startTime: Invalid value: "2026-01-01T11:00:00Z": field is immutable for unsuspended job once set'],
  ],
  [
    "a new beginning after a pause",
    {},
    { startTime: early, conditions: is("Suspended") },
    { startTime: late, conditions: [{ type: "Suspended", status: "False" }] },
    [],
  ],
  [
    "success and failure",
    {},
    {},
    { startTime: early, conditions: is("SuccessCriteriaMet", "FailureTarget") },
    ["status.conditions: Invalid value: cannot set SuccessCriteriaMet=True and FailureTarget=true conditions"],
  ],
  [
    "success without its policy being met",
    { ...indexed, successPolicy: { rules: [{ succeededCount: 1 }] } },
    {},
    { ...done, conditions: is("Complete") },
    [
      "status.conditions: Invalid value: cannot set Complete=True condition without the SuccessCriteriaMet=true condition",
      "status.conditions: Invalid value: cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True",
    ],
  ],
  [
    "the end of a Job that never began",
    { suspend: true, completions: 0 },
    {},
    { conditions: is("SuccessCriteriaMet", "Complete"), completionTime: late },
    [],
  ],
]

test.each(cases)("Job status update: %s", (_, spec, before, after, errors) => {
  const withStatus = (status: Status): Job => ({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: "a" },
    spec: { completions: 1, parallelism: 1, completionMode: "NonIndexed", template: {}, ...spec },
    status,
  })
  const found = job.validate?.(withStatus(after), withStatus(before), { subresource: "status", now: instant(0) })
  expect(found?.map(fieldErrorText)).toEqual(errors)
})
