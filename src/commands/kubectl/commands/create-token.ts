import { isObject } from "../../../core/base/json.ts"
import { objectPath } from "../../../core/api/path.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import { outputFlag, type Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, commandError, wrapFailure } from "../../../machine/command-kit/errors.ts"
import { omitEmpty, oneName } from "../generate.ts"
import { printResult, printerOf } from "../printers.ts"

/** Kinds that a token may be bound to, with their API versions. */
const bindable: Readonly<Record<string, string>> = { Node: "v1", Pod: "v1", Secret: "v1" }

/** `kubectl create token SERVICE_ACCOUNT`: requests a ServiceAccount token and prints it. */
export const createToken: Command = {
  name: "create token",
  flags: [
    outputFlag,
    { name: "audience", type: "array" },
    { name: "duration", type: "duration" },
    ...(["kind", "name", "uid"] as const).map((part) => ({ name: `bound-object-${part}`, type: "text" as const })),
  ],
  *run(call) {
    const { flags } = call
    const name = oneName(call)
    const micros = parseDuration(flags.text("duration")) ?? 0
    if (micros < 0) throw commandError("--duration must be greater than or equal to 0")
    if (micros % 1_000_000 !== 0) throw commandError("--duration cannot be expressed in units less than seconds")
    if (flags.list("audience").includes("")) throw commandError("--audience must not be an empty string")
    const [kind, object, uid] = [
      flags.text("bound-object-kind"),
      flags.text("bound-object-name"),
      flags.text("bound-object-uid"),
    ]
    if (kind === "" && object !== "")
      throw commandError("--bound-object-name can only be set if --bound-object-kind is provided")
    if (kind === "" && uid !== "")
      throw commandError("--bound-object-uid can only be set if --bound-object-kind is provided")
    if (kind !== "" && bindable[kind] === undefined)
      throw commandError(`supported --bound-object-kind values are ${Object.keys(bindable).join(", ")}`)
    if (kind !== "" && object === "")
      throw commandError("--bound-object-name is required if --bound-object-kind is provided")
    const boundObjectRef = kind === "" ? undefined : omitEmpty({ kind, apiVersion: bindable[kind], name: object, uid })
    const spec = {
      audiences: flags.list("audience").length > 0 ? flags.list("audience") : null,
      ...(micros > 0 ? { expirationSeconds: micros / 1_000_000 } : {}),
      ...(boundObjectRef ? { boundObjectRef } : {}),
    }
    const path = objectPath(compiledIn("v1", "ServiceAccount"), call.namespace, name, "token")
    const response = yield* call.client.attempt("POST", path, {
      kind: "TokenRequest",
      apiVersion: "authentication.k8s.io/v1",
      metadata: {},
      spec,
      status: { token: "", expirationTimestamp: null },
    })
    if (!response.ok) throw new CommandError([wrapFailure(response.failure, "failed to create token: ")])
    const { status } = response.body as { readonly status?: unknown }
    const token = isObject(status) ? status["token"] : undefined
    if (typeof token !== "string" || token === "")
      throw commandError("failed to create token: no token in server response")
    const output = flags.text("output")
    if (output === "") yield* print(`${token}\n`)
    else yield* printResult((yield* printerOf(call))(response.body))
  },
}
