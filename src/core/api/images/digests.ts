// Which image a digest stands for. A digest overrides the tag beside it.
import { memoised } from "../../base/memo.ts"
import { digestOf, type Reference } from "./reference.ts"

/** The digest in a full name, or else that of the catalogue's image with this name. */
export const digestOfName = (full: string): string => full.split("@")[1] ?? digestOf(full)

const upTo = (last: number): readonly number[] => Array.from({ length: last + 1 }, (_, i) => i)

/** The catalogue describes its tags by patterns, so a digest is compared with those of the short version tags. */
const shortTags = (): readonly string[] =>
  upTo(9)
    .flatMap((major) => upTo(40).map((minor) => `${major}.${minor}`))
    .concat(upTo(30).map(String))
    .flatMap((version) => [version, `v${version}`, `${version}-alpine`])

const namedTags = ["latest", "alpine", "slim", "stable"]

const repositoriesKept = 20

const tagsByDigest = memoised(
  (repository): ReadonlyMap<string, string> =>
    new Map([...namedTags, ...shortTags()].map((tag) => [digestOf(`${repository}:${tag}`), tag])),
  repositoriesKept,
)

/** The tag whose image a reference gets. An unknown digest, such as one from a real registry, leaves the tag as written. */
export const effectiveTag = ({ repository, tag, digest }: Reference): string =>
  digest === "" ? tag : (tagsByDigest(repository).get(digest) ?? tag)
