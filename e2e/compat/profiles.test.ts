import { globSync, readFileSync } from "node:fs"
import { basename } from "node:path"
import { expect, test } from "vitest"
import { fingerprint } from "../../src/core/base/hash.ts"
import { lastReleasedProfile, readArchive } from "../../src/tooling/archive/store.ts"
import { optionalAddonObjects } from "../../src/world/cluster/addons/optional.ts"
import { earlierDefaultProfiles, latestProfile } from "../../src/world/cluster/profile-ids.ts"
import { initialData } from "./profile-data.ts"
import { pinFiles } from "../../src/teaching/lessons/pin-profile.ts"

const released = readArchive("profiles").flatMap(({ content }) => content)
const next = lastReleasedProfile() + 1
const instruction = [
  "This change alters a released profile.",
  ...(latestProfile < next ? [`Add profile ${next} to src/world/cluster/profiles.ts, and raise latestProfile.`] : []),
  `Make the change apply from profile ${next} only.`,
  "See docs/reference/compatibility.md#adding-a-profile-or-an-edition",
].join(" ")

const cases = released.map(({ cluster, data }) => [JSON.stringify(cluster), cluster, data] as const)

test.each(cases.filter(([, { profile }]) => profile !== 1))(
  "the initial data of %s is as it was released",
  (_, cluster, data) => {
    expect(initialData(cluster), instruction).toEqual(data)
  },
)

// Profile 1 now has the nodes of profile 2. Its recordings address hosts and their processes by position, and read the examples.
test.each(cases.filter(([, { profile }]) => profile === 1))(
  "%s keeps its hosts, the processes that take inputs, and the examples",
  (_, cluster, data) => {
    const kept = Object.entries(data).filter(([name]) => /^(hosts|laptop|users|laptop file .*\.yaml)$/.test(name))
    expect(initialData(cluster), instruction).toMatchObject(Object.fromEntries(kept))
  },
)

// The initial data has only a placeholder for a manifest that loads on demand.
test.each([
  ["argocd", "f3574d8c36cbafce"],
  ["monitoring", "f1f617905ceb3b87"],
] as const)("the add-on %s is as profile 4 released it", (name, expected) => {
  expect(fingerprint(JSON.stringify(optionalAddonObjects(name)), 1), instruction).toBe(expected)
})

test("at most one profile is unreleased", () => {
  expect(latestProfile, `Profile ${next} is not released yet, so put the change there`).toBeLessThanOrEqual(next)
})

test("work on a file that names no profile is still graded on each earlier default", () => {
  // 0.7.0, with profile 7, is the first release in which such a file gets the latest. So none has run on 2 to 6.
  const sinceFilesGetTheLatest = Array.from({ length: latestProfile - 7 }, (_, i) => 7 + i)
  expect(earlierDefaultProfiles).toEqual([1, ...sinceFilesGetTheLatest])
})

test("the built-in lessons and scenarios name their profile, so that their archived copies keep it @medium", () => {
  const texts = globSync("lessons/**/*.{md,yaml}")
    .filter((path) => basename(path) !== "scenario.yaml" && !path.includes("practice"))
    .map((path) => [basename(path), readFileSync(path, "utf8")] as const)
  expect(texts.filter(([name, text]) => pinFiles({ [name]: text }, 1)[name] !== text)).toEqual([])
})
