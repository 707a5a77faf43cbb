// An ORRERY_ variable stands for the code in an image, which a learner cannot change. The runner therefore remembers
// the values that the author has given each container, and no goal is met while a container has others.
//
// The author's values come from two places: the manifests in the script, and the cluster itself while it is the
// author's turn, which is until the scenario opens and while a step's command runs. For example, if the setup deploys
// `api:1` and a step releases `api:2` with ORRERY_EXIT_CODE=1, then `kubectl rollout undo` returns to given values, and
// `kubectl set env ORRERY_EXIT_CODE-` does not, because `api:2` was never without the variable.
import type { Kind } from "../../../core/api/kind.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject, stringsIn } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { seconds } from "../../../core/base/time.ts"
import type { EtcdReader } from "../conditions/cluster-reader.ts"
import { kindNamed } from "../conditions/objects.ts"
import { examples } from "../examples.ts"
import type { GoalState } from "../goals.ts"
import { isTerminating } from "../preserve/inventory.ts"
import { isInScope } from "../preserve/rules.ts"
import type { RunContext } from "../run-context.ts"
import type { RunState } from "../run-state.ts"
import type { Goal } from "../script/goal.ts"
import type { WrittenScript } from "../script/written.ts"
import { withoutAnswers } from "../student-copy.ts"
import {
  codeVariablePrefix,
  type CodeVariables,
  type CodeVariablesState,
  type GivenVariables,
  type VariableChange,
} from "./state.ts"
import { labelOf, mayHaveVariables, objectsInText, usesIn, type ReadEnvironment, type Use } from "./uses.ts"

/** Workloads come before their Pods, so that a learner is told about the object that they have edited. */
const watchedKinds: readonly Kind[] =
  "deployments statefulsets daemonsets cronjobs jobs replicasets pods configmaps secrets".split(" ").map(kindNamed)

/** A step's command may go on to wait, as `rollout status` does. After this time, a change may be the learner's. */
const commandTime = seconds(2)
/** Goals need most of the samples that a run can have. */
const readsMax = 50

/** Why a goal cannot pass even if its condition holds. The task of an exam answers only for its own namespaces. */
export function objectionToVariables(
  { runState, scenario }: RunContext,
  { preserve = {} }: Goal,
): Pick<GoalState, "why" | "evidence"> | undefined {
  const change = runState.codeVariables?.changes.find(
    ({ isOldRevision, namespace }) => !isOldRevision && (!scenario.taskList || isInScope(preserve, [namespace])),
  )
  if (!change) return undefined
  return {
    why: `Changing ${change.variable} repairs nothing, because it stands for the code in the image: undo the change in ${change.object}.`,
    evidence: `${change.variable} was changed`,
  }
}

/** Brings `runState.codeVariables` up to date. Call it before goals are judged, and before and after a step's command. */
export function watchVariables(ctx: RunContext, isGrading = false): void {
  const { runState, scenario, reader, context } = ctx
  const { store } = reader
  const before = runState.codeVariables
  if (!store || scenario.goals.length === 0) return
  // Runs on profiles before 7 keep their results.
  if (!before && !context.machines.some(({ spec }) => spec.facts["standInCalls"] === true)) return
  // An exam is not watched before it is graded, so a ConfigMap may have been changed and changed back unseen.
  const readsContainers = isGrading || before?.changes.some(({ isOldRevision }) => !isOldRevision) === true
  const save = (found: Pick<CodeVariablesState, "given" | "changes">): void => {
    runState.codeVariables = deepFreeze({ ...found, revision: store.revision, version: runState.version })
  }
  if (before && !readsContainers && isCurrent(before, store, runState))
    return before.revision === store.revision ? undefined : save(before)

  const objects = watchedKinds.flatMap((kind) => store.objects(kind))
  const written = givenInScript(runState.script)
  const isInUse = written !== undefined || Object.keys(before?.given ?? {}).length > 0 || objects.some(mayHaveVariables)
  if (!isInUse && !readsContainers) return save({ given: {}, changes: [] })

  const lasting = objects.filter((object) => !isTerminating(object))
  const uses = usesIn(lasting, readsContainers ? environmentReader(ctx) : undefined)
  const learners = new Set(before?.changes.map(({ id }) => id))
  const isSetup = !before || runState.phase !== "playing" || runState.isOpening === true
  const commands = runningCommands(ctx)
  const isAuthors = (use: Use): boolean =>
    isSetup ||
    (!learners.has(use.id) &&
      commands.some(({ text, isNew }) => isNew || states(text, use, [written ?? {}, before.given])))
  const given = withUses(before?.given ?? {}, uses.filter(isAuthors))
  const changes = uses.flatMap((use) => changeIn(use, [written ?? {}, given, givenInExamples(examples)]) ?? [])
  save({ given, changes })
}

function isCurrent({ revision, version }: CodeVariablesState, store: EtcdReader, runState: RunState): boolean {
  if (version !== runState.version || revision > store.revision) return false
  const prefixes = watchedKinds.map((kind) => store.keyOf(kind))
  return revision === store.revision || !store.hasChangesSince(revision, prefixes)
}

/** The commands of the author's steps that have not ended. */
function runningCommands({
  runState,
  scenario,
  context,
}: RunContext): readonly { readonly text: string; readonly isNew: boolean }[] {
  return scenario.steps.flatMap(({ name, action, byLearner }) => {
    const step = runState.steps.get(name)
    if (byLearner || !step || step.line === "" || step.exitCode !== undefined) return []
    const stdin = action.type === "line" ? (action.stdin ?? "") : ""
    return [{ text: `${step.line}\n${stdin}`, isNew: context.now < step.at + commandTime }]
  })
}

/** Whether a command spells out the change of a container, as `kubectl set env` does. */
function states(command: string, use: Use, given: readonly GivenVariables[]): boolean {
  const variable = changeIn(use, given)?.variable
  if (variable === undefined) return false
  const value = use.variables[variable]
  return command.includes(value === undefined ? `${variable}-` : `${variable}=${value}`)
}

function environmentReader({ evalContext }: RunContext): ReadEnvironment {
  let reads = 0
  return (pod, name) => {
    if (textAt(pod, "status", "phase") !== "Running" || ++reads > readsMax) return undefined
    const container = { uid: textAt(pod, "metadata", "uid"), name }
    const result = evalContext.sample(textAt(pod, "spec", "nodeName"), { type: "env", container })
    return result && "value" in result && isObject(result.value) ? result.value : undefined
  }
}

/** A container that the author does not know may have no code variables. */
function changeIn({ id, object, variables, keys }: Use, given: readonly GivenVariables[]): VariableChange | undefined {
  const setsFor = (key: string): readonly CodeVariables[] =>
    given.flatMap((each) => (Object.hasOwn(each, key) ? (each[key] ?? []) : []))
  const allowed = keys.map(setsFor).find((sets) => sets.length > 0) ?? [{}]
  const differences = allowed.map((set) =>
    Object.keys({ ...variables, ...set }).filter((name) => variables[name] !== set[name]),
  )
  const variable = differences.toSorted((a, b) => a.length - b.length)[0]?.[0]
  if (variable === undefined) return undefined
  return {
    id,
    variable,
    object: labelOf(object),
    namespace: textAt(object, "metadata", "namespace"),
    isOldRevision: textAt(object, "kind") === "ReplicaSet" && listAt(object, "metadata", "ownerReferences").length > 0,
  }
}

function withUses(given: GivenVariables, uses: readonly Use[]): GivenVariables {
  if (uses.length === 0) return given
  const sets = new Map(Object.entries(given))
  for (const { keys, variables } of uses)
    for (const key of keys) {
      const known = sets.get(key) ?? []
      if (!known.some((each) => equalJson(each, variables))) sets.set(key, [...known, variables])
    }
  return Object.fromEntries(sets)
}

const readScript = derived((script: WrittenScript): { readonly given?: GivenVariables } => {
  const timeline = script.timeline?.filter(({ byLearner }) => !byLearner)
  const texts = stringsIn({ ...withoutAnswers(script), timeline })
  if (!texts.some((each) => each.includes(codeVariablePrefix))) return {}
  const manifests = texts.filter((each) => /containers|ConfigMap|Secret/.test(each)).map(objectsInText)
  // A workload's ConfigMap may be in another text. One in its own text comes last, and so takes precedence.
  const sources = manifests.flat().filter((object) => ["ConfigMap", "Secret"].includes(textAt(object, "kind")))
  const uses = manifests.flatMap((objects) => usesIn([...sources, ...objects]))
  return { given: withUses({}, uses) }
})

/** The variables in the manifests that a script has or quotes. Undefined if it mentions no code variable. */
const givenInScript = (script: WrittenScript): GivenVariables | undefined => readScript(script).given

/** A learner may apply the example files. Only their images count, because a workload's name may be the learner's too. */
const givenInExamples = derived((files: typeof examples): GivenVariables => {
  const objects = Object.values(files).flatMap((text) => (text.includes(codeVariablePrefix) ? objectsInText(text) : []))
  const uses = usesIn(objects).filter(({ variables }) => Object.keys(variables).length > 0)
  return withUses(
    {},
    uses.map((use) => ({ ...use, keys: use.keys.slice(-1) })),
  )
})
