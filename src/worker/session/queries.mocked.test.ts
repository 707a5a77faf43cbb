// Which permission each query depends on. The mocks answer with what they were allowed to use.
import { describe, expect, test, vi } from "vitest"
import { sandboxPolicy, type Ability } from "../protocol/policy.ts"
import { Queries } from "./queries.ts"
import { isAllowed } from "./required-ability.ts"
import type { SessionState } from "./session-state.ts"

vi.mock("../../teaching/coach/coach.on-demand.ts", () => ({
  commandSituation: () => ({}),
  objectFacts: () => ({}),
  advise: (_: unknown, cluster: unknown) => (cluster ? "about the cluster" : "about the command"),
}))
vi.mock("../../teaching/lessons/panels/content.ts", () => ({ panelContent: () => ({ type: "table", rows: [] }) }))
vi.mock("../../teaching/diagnosis/facts/snapshot.ts", () => ({
  apiSnapshot: () => "objects",
  clusterSnapshot: (_: unknown, machines: readonly string[]) => (machines.length > 0 ? "faults" : "internals"),
}))
vi.mock("../../world/cluster/hosts.ts", () => ({ terminalAt: () => ({}) }))
vi.mock("../../world/cluster/observe.ts", () => ({ etcdRevision: () => 1 }))
vi.mock("../../world/cluster/served.ts", () => ({ objectFinder: () => ({}), resourcesIn: () => ({}) }))
vi.mock("../history/branch-replay.ts", () => ({ replayBranch: () => ({}) }))
vi.mock("../knowledge/explain-from-api.ts", () => ({ explainFromApi: () => "objects" }))
vi.mock("../observers/host-view.ts", () => ({ viewHosts: () => ["a stopped machine"] }))
vi.mock("../paths/paths.on-demand.ts", () => ({
  objectPath: (_: unknown, snapshot: string) => snapshot,
  pathOfRequest: (_: unknown, snapshot: string) => snapshot,
}))
vi.mock("./changes/changes.on-demand.ts", () => ({
  answerChanges: ({ env }: SessionState) => env.respond({} as never),
}))
vi.mock("./check-manifest.on-demand.ts", () => ({ checkText: (...given: readonly unknown[]) => given.at(-1) }))
vi.mock("./completion.ts", () => ({ completeAt: () => ({}) }))
vi.mock("./goal-feedback/goal-feedback.ts", () => ({ GoalFeedback: vi.fn() }))
vi.mock("./object-edit/object-edit.on-demand.ts", () => ({ answerObjectEdit: () => ({}) }))
vi.mock("./panels/tried-track.ts", () => ({}))
vi.mock("./panels/api-request.ts", () => ({}))
vi.mock("./read-only-command.ts", () => ({ peekAt: () => ({}) }))
vi.mock("./what-if/what-if.on-demand.ts", () => ({ listSetups: () => ({}) }))

const abilities = Object.keys(sandboxPolicy.can) as Ability[]

/** The answer to a user who has every permission but one. */
function answerTo(query: object, withheld?: Ability): Promise<unknown> {
  const can = Object.fromEntries(abilities.map((each) => [each, each !== withheld])) as Record<Ability, boolean>
  const policy = { ...sandboxPolicy, can }
  if (!isAllowed(query as never, policy, false)) return Promise.resolve("refused")
  return new Promise((respond, fail) => {
    const history = { local: { kernel: {} }, branch: {}, branches: [] }
    const observed = {
      history,
      scenarioRuns: { evaluate: () => ({}) },
      compare: async () => ({}),
      causalQuery: { explain: (_: unknown, seesFaults: boolean) => (seesFaults ? "faults" : "internals") },
      requestLog: {
        latest: {},
        toApiServer: {},
        search: async () => {},
        list: (_: unknown, gatesOf?: (request: object) => unknown) => ({ gates: gatesOf?.({}) }),
      },
    }
    const requestsStatus = { type: "available" }
    const state = { env: { respond }, fail, policy, history, observed, requestsStatus, topology: {}, timing: {} }
    void new Queries(state as unknown as SessionState).answer(query as never)
  })
}

/** For each permission that matters, "refused" or the part of the answer that changes without it. */
type Effects = Partial<Record<Ability, "refused" | object>>

const sight = (field: string): Effects => ({
  seeInternals: { [field]: "objects" },
  seeFaults: { [field]: "internals" },
})
const ofRequests: Effects = { seeRequestPaths: "refused", seeGates: { gates: undefined }, ...sight("gates") }
const hidden = { contents: [{ type: "hidden" }] }
const ofPathPanel: Effects = {
  evaluate: "refused",
  seeGates: hidden,
  seeInternals: { contents: [{ type: "path", path: "objects" }] },
  seeFaults: { contents: [{ type: "path", path: "internals" }] },
}

// The permissions of `diagnose` are tested in goal-feedback/goal-reports.test.ts.
describe.each<[object, Effects]>([
  [{ type: "requests" }, ofRequests],
  [{ type: "requests", search: true }, ofRequests],
  [{ type: "path" }, { askWhy: "refused", seeGates: { path: undefined }, ...sight("path") }],
  [{ type: "why" }, { askWhy: "refused", ...sight("explanation") }],
  [{ type: "panels", panels: [{}] }, { evaluate: "refused" }],
  [
    { type: "panels", panels: [{ path: "pods/default/a" }] },
    { ...ofPathPanel, askWhy: hidden },
  ],
  [{ type: "check" }, { getAdvice: { hasHints: false } }],
  [{ type: "coach" }, { getAdvice: { advice: undefined }, getAdviceOnCluster: { advice: "about the command" } }],
  [{ type: "evaluate" }, { evaluate: "refused" }],
  [{ type: "peek" }, { readObjects: "refused" }],
  [{ type: "compare" }, { readObjects: "refused" }],
  [{ type: "object-edit" }, { seeDiagram: "refused" }],
  [{ type: "replay" }, { lecture: "refused" }],
  [{ type: "what-if/list" }, { tryWhatIf: "refused" }],
  [{ type: "changes/list" }, { seeChanges: "refused" }],
  [{ type: "changes/suspects" }, { seeChanges: "refused" }],
  [{ type: "changes/story" }, { seeChanges: "refused" }],
  [{ type: "complete" }, {}],
])("the query %j", (query, effects) => {
  test("is refused or reduced without the permissions that it needs, and unchanged without any other", async () => {
    const full = (await answerTo(query)) as object
    for (const ability of abilities) {
      const effect = effects[ability]
      const answer = await answerTo(query, ability)
      expect(answer, ability).toEqual(effect === "refused" ? effect : { ...full, ...effect })
      expect(JSON.stringify(answer) !== JSON.stringify(full), ability).toBe(effect !== undefined)
    }
  })
})
