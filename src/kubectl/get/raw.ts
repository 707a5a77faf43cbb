import { goQuote } from "../../api/go-text.ts"
import { isObject } from "../../base/json.ts"
import { print, type Run } from "../../command-kit/effects.ts"
import type { Call } from "../command.ts"
import { commandError } from "../../command-kit/errors.ts"
import { goJsonOfType } from "../../api/go-json.ts"

/** `kubectl get --raw`: prints the server's response for a path. */
export function* raw(call: Call): Run<void> {
  const { flags, args } = call
  const path = flags.text("raw")
  if (args.length > 0) throw commandError("arguments may not be passed when --raw is specified")
  if (flags.given("filename") || flags.given("selector") || flags.given("all-namespaces"))
    throw commandError("--raw may not be specified with other flags that filter the server request or alter the output")
  if (flags.given("output")) throw commandError("--raw and --output are mutually exclusive")
  if (!path.startsWith("/"))
    throw commandError(`--raw must be a valid URL path: parse ${goQuote(path)}: invalid URI for request`)
  const body = yield* call.client.send("GET", path)
  // JSON with a `kind` field is an API object, and is printed on one line. Other JSON is indented.
  if (typeof body === "string") yield* print(body)
  else yield* print(isObject(body) && "kind" in body ? `${goJsonOfType(body)}\n` : JSON.stringify(body, null, 2))
}
