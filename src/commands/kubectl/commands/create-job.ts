import type { ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import {
  createGenerated,
  omitEmpty,
  generatorFlags,
  inKeyOrder,
  metadataFor,
  oneName,
  requireFlags,
} from "../generate.ts"
import { parseResourceArgs } from "../targets.ts"

/** `kubectl create job NAME --image=… -- COMMAND`, or `--from=cronjob/…`. */
export const createJob: Command = {
  name: "create job",
  flags: [...generatorFlags, { name: "image", type: "text" }, { name: "from", type: "text" }],
  *run(call) {
    const name = oneName(call)
    const [image, from] = [call.flags.text("image"), call.flags.text("from")]
    if ((image === "") === (from === "")) throw commandError("either --image or --from must be specified")
    if (from !== "" && call.args.length > 1) throw commandError("cannot specify --from and command")
    const job =
      from === ""
        ? { metadata: metadataFor(call, name), spec: jobSpec(call, name, "Never") }
        : yield* fromCronJob(call, name, from)
    yield* createGenerated(
      call,
      { kind: "Job", apiVersion: "batch/v1", ...job, status: {} },
      { errorPrefix: "failed to create job: " },
    )
  },
}

/** `kubectl create cronjob NAME --image=… --schedule=… -- COMMAND`. */
export const createCronJob: Command = {
  name: "create cronjob",
  aliases: ["create cj"],
  flags: [
    ...generatorFlags,
    { name: "image", type: "text" },
    { name: "schedule", type: "text" },
    { name: "restart", type: "text" },
  ],
  *run(call) {
    requireFlags(call, "image", "schedule")
    const name = oneName(call)
    const jobTemplate = { metadata: { name }, spec: jobSpec(call, name, call.flags.text("restart") || "OnFailure") }
    const object = {
      kind: "CronJob",
      apiVersion: "batch/v1",
      metadata: metadataFor(call, name),
      spec: { schedule: call.flags.text("schedule"), jobTemplate },
      status: {},
    }
    yield* createGenerated(call, object, { errorPrefix: "failed to create cronjob: " })
  },
}

const jobSpec = ({ flags, args }: Call, name: string, restartPolicy: string): JsonObject => ({
  template: {
    metadata: {},
    spec: {
      containers: [omitEmpty({ name, image: flags.text("image"), command: args.slice(1), resources: {} })],
      restartPolicy,
    },
  },
})

type Template = {
  readonly metadata?: {
    readonly labels?: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
  }
  readonly spec: JsonObject
}

function* fromCronJob(call: Call, name: string, from: string): Run<JsonObject> {
  const what = yield* parseResourceArgs(call, [from])
  if (what.type !== "objects") throw commandError("resource(s) were provided, but no name was specified")
  const [target] = what.objects
  if (!target) throw commandError("from must be an existing cronjob")
  const response = yield* call.client.get(target.kind, target.namespace, target.name)
  if (!response.ok) throw new CommandError([response.failure])
  if (target.kind.kind !== "CronJob") throw commandError("from must be an existing cronjob")
  const {
    metadata,
    spec: { jobTemplate },
  } = response.body as ApiObject & { readonly spec: { readonly jobTemplate: Template } }
  const { labels = {}, annotations = {} } = jobTemplate.metadata ?? {}
  return {
    metadata: metadataFor(call, name, {
      ...(Object.keys(labels).length > 0 ? { labels: inKeyOrder(labels) } : {}),
      annotations: inKeyOrder({ "cronjob.kubernetes.io/instantiate": "manual", ...annotations }),
      ownerReferences: [
        { apiVersion: "batch/v1", kind: "CronJob", name: metadata.name, uid: metadata.uid ?? "", controller: true },
      ],
    }),
    spec: typedTemplate(jobTemplate.spec),
  }
}

/** Ensures that a Job spec's Pod template has a `metadata` field, even an empty one. */
const typedTemplate = (spec: JsonObject): JsonObject => ({
  ...spec,
  template: { metadata: {}, ...(spec["template"] as JsonObject) },
})
