import { done } from "../../shell/commands/contract.ts"
import { withOptions } from "../../shell/commands/options.ts"
import type { TerminalCommandContext, TerminalCommand } from "../machine.ts"

/** The machine's own user, or root under sudo. */
function userOf({ env, machine, context }: TerminalCommandContext): { readonly name: string; readonly id: number } {
  const name = env["SUDO_USER"] === undefined ? (machine.shell(context.hostName).variables["USER"] ?? "root") : "root"
  return { name, id: name === "root" ? 0 : 1_000 }
}

export const identityCommands: Readonly<Record<string, TerminalCommand>> = {
  whoami: withOptions("whoami", {}, (_, ctx: TerminalCommandContext) => done(0, `${userOf(ctx).name}\n`)),
  id: withOptions("id", { flags: "ugGn" }, ({ given, has }, ctx: TerminalCommandContext) => {
    const { name, id } = userOf(ctx)
    const account = `${id}(${name})`
    return done(0, `${given.length === 0 ? `uid=${account} gid=${account} groups=${account}` : has("n") ? name : id}\n`)
  }),
}
