import { strToU8, zipSync } from "fflate"
import { expect, test } from "vitest"
import { byteArrayOf, fileTextOf } from "../../../../core/base/binary-text.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { gunzip } from "../../../../machine/shell/gzip.ts"
import { readTar } from "../../../../core/base/tar-format.ts"
import { archiveOf, holdsCourse, inBatches, readUploads, type Upload } from "./uploads.ts"

openCatalogue()

const upload = (name: string, bytes: Uint8Array): Upload => ({ name, file: new File([Uint8Array.from(bytes)], name) })
const zip = (files: Readonly<Record<string, string>>): Upload =>
  upload("app.zip", zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))))

async function read(...uploads: readonly Upload[]): Promise<string[]> {
  const skipped: string[] = []
  const files = await readUploads(uploads, (message) => skipped.push(message))
  return [...files.map(({ path }) => path.replace("/home/learner/", "")), ...skipped]
}

test("a zip is unpacked into one folder, with its dot files and without paths that leave it", async () => {
  expect(await read(zip({ "web/.helmignore": "", "web/.git/HEAD": "", "../a": "" }))).toEqual(["web/.helmignore"])
  expect(await read(zip({ "a.yaml": "", "b\\c.yaml": "" }))).toEqual(["app/a.yaml", "app/b/c.yaml"])
})

test("a file above 10 MB is skipped, and more than 2,000 files are refused", async () => {
  const empty = upload("a", new Uint8Array())
  expect(await read(empty, upload("b", new Uint8Array(10_000_001)))).toEqual([
    "a",
    "Skipped b: the limit is 10 MB for one file.",
  ])
  await expect(read(...Array.from({ length: 2_001 }, () => empty))).rejects.toThrow("the limit is 2,000 files")
})

test("an archive keeps every byte", async () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => 255 - i).subarray(1)
  const archive = await archiveOf(await readUploads([upload("chart.tgz", bytes)], () => {}))
  const [entry] = readTar(gunzip(fileTextOf(atob(archive))) as string) ?? []
  expect([entry?.name, byteArrayOf(entry?.text ?? "")]).toEqual(["home/learner/chart.tgz", bytes])
})

test("a batch holds what fits into one command", () => {
  const files = [3e6, 3e6, 3e6, 9e6, 1].map((size) => ({ path: "", text: "", size }))
  expect(inBatches(files).map((batch) => batch.length)).toEqual([2, 1, 1, 1])
})

test("only a zip with a lesson or scenario is a course", async () => {
  const zips = [{ "a/lesson.md": "" }, { "a.yaml": "kind: Scenario" }, { "README.md": "", "a.yaml": "kind: Pod" }]
  expect(await Promise.all(zips.map((files) => holdsCourse(zip(files).file)))).toEqual([true, true, false])
})
