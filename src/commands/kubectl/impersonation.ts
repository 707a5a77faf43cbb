import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { textAt } from "../../core/base/json-path.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"

export const impersonationFlags: readonly Flag[] = [
  { name: "as", type: "text" },
  { name: "as-uid", type: "text" },
  { name: "as-group", type: "array" },
  { name: "as-user-extra", type: "array" },
]

const strings = (value: Json | undefined): readonly string[] => [value ?? []].flat().map(String)

/** The Impersonate-* headers, from the flags or else from the kubeconfig's user. Repeated headers are joined by commas. */
export function impersonationHeaders(
  flags: Flags,
  userName: string,
  user: JsonObject | undefined,
): Readonly<Record<string, string>> {
  const name = flags.text("as") || textAt(user, "as")
  const uid = flags.text("as-uid") || textAt(user, "as-uid")
  const groups = flags.given("as-group") ? flags.list("as-group") : strings(user?.["as-groups"])
  const extra = extraOf(flags, user?.["as-user-extra"])
  if (name === "" && (uid !== "" || groups.length > 0 || extra.length > 0))
    throw commandError(`requesting uid, groups or user-extra for ${userName} without impersonating a user`)
  const headers: Record<string, string> = {}
  const add = (header: string, value: string): void => {
    if (value !== "") headers[header] = header in headers ? `${headers[header]}, ${value}` : value
  }
  add("impersonate-user", name)
  add("impersonate-uid", uid)
  for (const group of groups) add("impersonate-group", group)
  for (const [key, value] of extra) add(`impersonate-extra-${encodeURIComponent(key).toLowerCase()}`, value)
  return headers
}

function extraOf(flags: Flags, configured: Json | undefined): readonly (readonly [key: string, value: string])[] {
  if (!flags.given("as-user-extra"))
    return Object.entries(isObject(configured) ? configured : {}).flatMap(([key, values]) =>
      strings(values).map((value) => [key, value] as const),
    )
  return flags.list("as-user-extra").map((pair) => {
    const [, key, value = ""] = /^([^=]+)=(.*)$/.exec(pair) ?? []
    if (key === undefined)
      throw commandError(`--as-user-extra must have the form key=value, not ${JSON.stringify(pair)}`)
    return [key, value]
  })
}
