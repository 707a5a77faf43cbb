import { seconds } from "../../../base/time.ts"
import { failed, valuesOf } from "../../../shell/commands/contract.ts"
import type { Command, Ping } from "./contract.ts"
import { mayPing } from "./capabilities.ts"

/** The default timeout for a reply, which -W overrides. */
const defaultTimeoutSeconds = 10

/**
 * Pings a host once a second. The command is rerun for each ping with the arguments from {@link argvOf}, the last of
 * which holds the results so far.
 */
export const ping: Command = (args, { process }) => {
  const {
    flags,
    values,
    rest: [host, known],
  } = valuesOf(args, "cW")
  const other = flags.replaceAll(/[cWq4]/g, "")
  if (other !== "") return failed("ping", `the option -${other.charAt(0)} is not simulated here`)
  const [count, timeout] = [Number(values["c"] ?? Infinity), Number(values["W"] ?? defaultTimeoutSeconds)]
  if (host === undefined || !(count > 0) || !(timeout > 0))
    return failed("ping", "HOST is required, and -c and -W must be numbers")
  if (!mayPing(process)) return failed("ping", "permission denied (are you root?)")
  const [address = "", sent = "0", micros = ""] = known?.split("/") ?? []
  const before =
    known === undefined
      ? undefined
      : { address, sent: Number(sent), micros: micros === "" ? [] : micros.split(",").map(Number) }
  return { type: "ping", host, count, timeoutMicros: Math.round(seconds(Math.min(timeout, 3_600))), before }
}

/** The arguments for the next ping, including the results so far. */
export function argvOf(
  { host, count, timeoutMicros }: Ping,
  { address, sent, micros }: NonNullable<Ping["before"]>,
): readonly string[] {
  return [
    "ping",
    ...(count === Infinity ? [] : ["-c", String(count)]),
    "-W",
    String(timeoutMicros / 1_000_000),
    host,
    `${address}/${sent}/${micros.join(",")}`,
  ]
}
