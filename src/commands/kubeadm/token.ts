import {
  extraGroupPattern,
  formatToken,
  parseToken,
  readTokenSecret,
  tokenSecret,
  tokenSecretName,
  tokenSecretType,
  type BootstrapToken,
  type TokenString,
} from "../../core/api/bootstrap-token.ts"
import { goQuote } from "../../core/api/go-text.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { shortHumanDuration } from "../../core/base/duration.ts"
import { formatTime, instant, type Instant } from "../../core/base/instant.ts"
import { minutes, type Micros } from "../../core/base/time.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { instantNow, print } from "../../machine/terminal/effects.ts"
import { apiFrom, kubeconfigFlag, secretsPath, userKubeconfig } from "./api.ts"
import { nodeTokenGroup } from "./cluster-objects.ts"
import { randomText, say, table, wrap, type Command, type Step } from "./command.ts"
import { joinCommand } from "./join-command.ts"

export const defaultTokenTtl = minutes(24 * 60)
export const tokenUsages: readonly string[] = ["authentication", "signing"]

const tokenAlphabet = "0123456789abcdefghijklmnopqrstuvwxyz"
const tokenPattern = String.raw`\A([a-z0-9]{6})\.([a-z0-9]{16})\z`
const idPattern = String.raw`\A([a-z0-9]{6})\z`

export function* generateToken(): Step<TokenString> {
  return { id: yield* randomText(tokenAlphabet, 6), secret: yield* randomText(tokenAlphabet, 16) }
}

/** The token that the user supplied, or a new one if the text is empty. */
export function* givenOrNewToken(text: string): Step<TokenString> {
  if (text === "") return yield* generateToken()
  const token = parseToken(text)
  if (!token) throw commandError(`the bootstrap token ${goQuote(text)} was not of the form ${goQuote(tokenPattern)}`)
  return token
}

/** A TTL of 0 means that the token never expires. As in kubeadm, so does a negative one. */
export function* expiryAfter(ttl: Micros): Step<Instant | undefined> {
  return ttl <= 0 ? undefined : instant((yield* instantNow()) + ttl)
}

const generate: Command = {
  name: "token generate",
  summary: "Generate and print a bootstrap token, but do not create it on the server",
  flags: [],
  *run() {
    yield* say(formatToken(yield* generateToken()))
  },
}

const create: Command = {
  name: "token create",
  summary: "Create bootstrap tokens on the server",
  usage: "[token]",
  flags: [
    { name: "certificate-key", type: "text" },
    { name: "description", type: "text" },
    { name: "groups", type: "list" },
    kubeconfigFlag,
    { name: "print-join-command", type: "bool" },
    { name: "ttl", type: "duration" },
    { name: "usages", type: "list" },
  ],
  *run({ flags, args }) {
    if (flags.given("certificate-key") && !flags.bool("print-join-command"))
      throw commandError("cannot use --certificate-key without --print-join-command")
    const token: BootstrapToken = {
      ...(yield* givenOrNewToken(args[0] ?? "")),
      description: flags.text("description"),
      expires: yield* expiryAfter(flags.duration("ttl", defaultTokenTtl)),
      usages: flags.given("usages") ? flags.list("usages") : tokenUsages,
      groups: flags.given("groups") ? flags.list("groups") : [nodeTokenGroup],
    }
    validate(token)
    const api = yield* apiFrom(yield* userKubeconfig(flags))
    if (yield* api.find(`${secretsPath}/${tokenSecretName(token.id)}`))
      throw commandError(`a token with id "${token.id}" already exists`)
    yield* wrap(
      `failed to create or update bootstrap token with name ${tokenSecretName(token.id)}`,
      api.createOrUpdate(tokenSecret(token)),
    )
    if (!flags.bool("print-join-command")) return yield* say(formatToken(token))
    const key = flags.text("certificate-key")
    const command = joinCommand(
      api.connection.endpoint,
      formatToken(token),
      key === "" ? undefined : { certificateKey: key },
    )
    yield* say(command.replaceAll("\\\n\t", ""))
  },
}

function validate({ usages, groups }: BootstrapToken): void {
  const otherUsages = usages.filter((usage) => !tokenUsages.includes(usage))
  if (otherUsages.length > 0)
    throw commandError(
      `invalid bootstrap token usage string: ${otherUsages.join(",")}, valid usage options: signing,authentication`,
    )
  if (groups.length > 0 && !usages.includes("authentication"))
    throw commandError('token groups cannot be specified unless --usages includes "authentication"')
  const otherGroup = groups.find((group) => !extraGroupPattern.test(group))
  if (otherGroup !== undefined)
    throw commandError(
      String.raw`bootstrap group ${goQuote(otherGroup)} is invalid (must match \Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\z)`,
    )
}

const list: Command = {
  name: "token list",
  summary: "List bootstrap tokens on the server",
  flags: [kubeconfigFlag],
  *run({ flags }) {
    const api = yield* apiFrom(yield* userKubeconfig(flags))
    const path = `${secretsPath}?fieldSelector=${encodeURIComponent(`type=${tokenSecretType}`)}`
    const secrets = yield* wrap("failed to list bootstrap tokens", api.once.list(path))
    const at = yield* instantNow()
    const rows = secrets
      .flatMap((secret) => readTokenSecret(secret as ApiObject) ?? [])
      .map((token) => [
        formatToken(token),
        (token.expires === undefined ? "<forever>" : shortHumanDuration((token.expires - at) as Micros)).padEnd(9),
        token.expires === undefined ? "<never>" : formatTime(token.expires),
        (token.usages.join() || "<none>").padEnd(22),
        (token.description || "<none>").padEnd(56),
        token.groups.join() || "<none>",
      ])
    if (rows.length > 0)
      yield* print(table([["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], ...rows]))
  },
}

const remove: Command = {
  name: "token delete",
  summary: "Delete bootstrap tokens on the server",
  usage: "[token-value] ...",
  flags: [kubeconfigFlag],
  *run({ flags, args }) {
    if (args.length === 0)
      throw commandError(
        `missing argument; 'token delete' is missing token of form ${goQuote(tokenPattern)} or ${goQuote(idPattern)}`,
      )
    const api = yield* apiFrom(yield* userKubeconfig(flags))
    for (const text of args) {
      const id = /^[a-z0-9]{6}$/.test(text) ? text : parseToken(text)?.id
      if (id === undefined)
        throw commandError(`given token didn't match pattern ${goQuote(tokenPattern)} or ${goQuote(idPattern)}`)
      yield* wrap(`failed to delete bootstrap token "${id}"`, api.once.delete(`${secretsPath}/${tokenSecretName(id)}`))
      yield* say(`bootstrap token "${id}" deleted`)
    }
  },
}

export const tokenCommands: readonly Command[] = [create, remove, generate, list]
