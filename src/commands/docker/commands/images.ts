// The commands that list, name and remove the laptop's images.
import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { minutes } from "../../../core/base/time.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import { isRunning } from "../../../machine/containers/daemon/records.ts"
import type { ImageContent } from "../../../machine/containers/images/content-types.ts"
import { baseDiskBytes, diskBytes } from "../../../machine/containers/images/content.ts"
import { familiarName } from "../../../machine/containers/runtime/errors.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { matchesPath } from "../build/tree.ts"
import { daemonError, flag, forEachArgument, type Call, type Command, type ToolName } from "../cli.ts"
import { ellipsis, formatFlag, humanAge, humanSize, listing } from "../format.ts"
import type { LocalImage } from "../image-store.ts"
import { displayName, imageNamed, newTag, referenceFrom, shortId, tagImage } from "../names.ts"
import { onLaptop, type Clock } from "../operations.ts"

const none = "<none>"

/** Catalogue images have no build date, so all are 30 days older than the cluster. */
const baseCreatedAt = ({ epoch }: Clock): number => epoch - minutes(30 * 24 * 60)

export const createdAtOf = ({ history }: ImageContent, clock: Clock): number =>
  history.at(-1)?.createdAt ?? baseCreatedAt(clock)

function rowsOf({ tool, flags }: Call, { id, content, tags, digests }: LocalImage, clock: Clock) {
  const names = tags.length > 0 ? tags : digests.slice(0, 1)
  return (names.length > 0 ? names.map(referenceFrom) : [undefined]).map((reference) => ({
    Repository: reference ? displayName(tool, reference.repository) : none,
    Tag: reference?.tag || none,
    Digest: digests.find((each) => each.startsWith(`${reference?.repository}@`))?.replace(/^.*@/, "") ?? none,
    ID: flags.bool("no-trunc") ? id : shortId(id),
    CreatedSince: `${humanAge(clock.now - createdAtOf(content, clock))} ago`,
    Size: humanSize(diskBytes(content)),
  }))
}

const headers = {
  Repository: "REPOSITORY",
  Tag: "TAG",
  Digest: "DIGEST",
  ID: "IMAGE ID",
  CreatedSince: "CREATED",
  Size: "SIZE",
}

const images: Command = {
  names: ["images", "image ls", "image list"],
  usage: "[REPOSITORY[:TAG]]",
  summary: "List images",
  args: [0, 1],
  flags: [flag("all,a"), flag("quiet,q"), flag("digests"), flag("no-trunc"), formatFlag],
  *run(call) {
    const { args, flags } = call
    const [pattern] = args
    const clock = yield* onLaptop("clock")
    const isRequested = (repository: string, tag: string): boolean =>
      pattern === undefined ||
      [repository, familiarName(repository), repository.replace(/^localhost\//, "")].some(
        (name) => matchesPath(pattern, name) || matchesPath(pattern, `${name}:${tag}`),
      )
    const rows = (yield* onLaptop("images"))
      .toSorted((a, b) => createdAtOf(b.content, clock) - createdAtOf(a.content, clock))
      .flatMap((image) => rowsOf(call, image, clock))
      .filter((row) => isRequested(row.Repository, row.Tag))
    const columns = Object.keys(headers).filter((field) => field !== "Digest" || flags.bool("digests"))
    yield* print(listing(headers, columns, rows, flags.bool("quiet") ? "{{.ID}}" : flags.text("format")))
    return 0
  },
}

const tag: Command = {
  names: ["tag", "image tag"],
  usage: "SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]",
  summary: "Give an image another name",
  args: [2, 2],
  flags: [],
  *run({ tool, args: [source = "", target = ""] }) {
    const reference = newTag(tool, target)
    yield* tagImage((yield* imageNamed(tool, source)).image.content, [reference])
    return 0
  },
}

function* deleteImage(tool: ToolName, { id, tags, digests }: LocalImage): NetworkRun<void> {
  yield* onLaptop("removeImage", id)
  const untagged = [...tags, ...digests].map((name) => `Untagged: ${displayName(tool, name)}\n`)
  yield* print(`${untagged.join("")}Deleted: ${id}\n`)
}

function* removeImage({ tool, flags }: Call, given: string): NetworkRun<void> {
  const { image, name } = yield* imageNamed(tool, given)
  const untag = function* (full: string): NetworkRun<void> {
    yield* onLaptop("removeTag", full)
    yield* print(`Untagged: ${displayName(tool, full)}\n`)
  }
  if (name !== undefined && image.tags.some((each) => each !== name)) return yield* untag(name)
  const users = (yield* onLaptop("containers")).filter(({ imageId }) => imageId === image.id)
  const running = users.find(isRunning)
  const conflict = (why: string, how = "must be forced") =>
    daemonError(
      `conflict: unable to delete ${name === undefined ? shortId(image.id) : displayName(tool, name)} (${how}) - ${why}`,
    )
  if (running && name === undefined)
    throw conflict(`image is being used by running container ${shortId(running.id)}`, "cannot be forced")
  if (!flags.bool("force") && users[0])
    throw conflict(`container ${shortId(users[0].id)} is using its referenced image ${shortId(image.id)}`)
  if (!flags.bool("force") && image.tags.length > 1) throw conflict("image is referenced in multiple repositories")
  yield* running && name !== undefined ? untag(name) : deleteImage(tool, image)
}

const rmi: Command = {
  names: ["rmi", "image rm", "image remove"],
  usage: "IMAGE [IMAGE...]",
  summary: "Remove one or more images",
  args: [1, Infinity],
  flags: [flag("force,f")],
  run: (call) => forEachArgument(call, (name) => removeImage(call, name)),
}

export function* confirmed({ flags }: Call, what: string): NetworkRun<boolean> {
  if (flags.bool("force")) return true
  yield* print(`WARNING! This will remove ${what}.\nAre you sure you want to continue? [y/N] `)
  return /^y/i.test(((yield { type: "input" }) as string | null) ?? "")
}

const prune: Command = {
  names: ["image prune"],
  usage: "",
  summary: "Remove unused images",
  args: [0, 0],
  flags: [flag("all,a"), flag("force,f")],
  *run(call) {
    const all = call.flags.bool("all")
    if (!(yield* confirmed(call, all ? "all images that no container uses" : "all dangling images"))) return 0
    const used = (yield* onLaptop("containers")).map(({ imageId }) => imageId)
    for (const image of yield* onLaptop("images"))
      if (!used.includes(image.id) && (all || image.tags.length === 0)) yield* deleteImage(call.tool, image)
    return 0
  },
}

const history: Command = {
  names: ["history", "image history"],
  usage: "IMAGE",
  summary: "Show the instructions and layers of an image",
  args: [1, 1],
  flags: [flag("no-trunc"), formatFlag],
  *run({ tool, args: [name = ""], flags }) {
    const { id, content } = (yield* imageNamed(tool, name)).image
    const clock = yield* onLaptop("clock")
    const row = (createdBy: string, createdAt: number, bytes: number, Comment: string) => ({
      ID: "<missing>",
      CreatedSince: `${humanAge(clock.now - createdAt)} ago`,
      CreatedAt: formatTime(createdAt as Instant),
      CreatedBy: ellipsis(createdBy.replaceAll(/\s/g, " "), flags.bool("no-trunc") ? Infinity : 45),
      Size: humanSize(bytes),
      Comment,
    })
    const base = row(
      `FROM ${familiarName(content.from)}`,
      baseCreatedAt(clock),
      baseDiskBytes(content),
      "base layers, simulated as one",
    )
    const own = content.history.map((each) => row(each.createdBy, each.createdAt, each.layer?.sizeBytes ?? 0, ""))
    const rows = [...(content.from === "" ? [] : [base]), ...own]
      .toReversed()
      .map((each, index) => (index === 0 ? { ...each, ID: shortId(id) } : each))
    const titles = { ID: "IMAGE", CreatedSince: "CREATED", CreatedBy: "CREATED BY", Size: "SIZE", Comment: "COMMENT" }
    yield* print(listing(titles, Object.keys(titles), rows, flags.text("format")))
    return 0
  },
}

export const imageCommands: readonly Command[] = [images, tag, rmi, prune, history]
