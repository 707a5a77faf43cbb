import { strToU8, zipSync } from "fflate"
import { expect, test } from "vitest"
import { accountOf } from "./accounts.ts"
import { groupByStudent } from "./students.ts"
import { unpack } from "./unpack.ts"

const fileOf = (student: string): Uint8Array =>
  strToU8(JSON.stringify({ kind: "OrreryHandIn", version: 1, student, lessons: {}, clusters: [] }))

test.each([
  ["x.zip/Ana María_12_assignsubmission_file/a.json", "Moodle Ana María 12"],
  ["x.zip/Ana_12_assignsubmission_file_/a.json", "Moodle Ana 12"],
  ["x.zip/Ana_12_assignsubmission_file_a.json", "Moodle Ana 12"],
  ["x\\Ana_12_assignsubmission_file\\in.zip/Bo_3_assignsubmission_file/a.json", "Moodle Ana 12"],
  ["submissions.zip/ruizana_12_3456_a.hand-in-1.json", "Canvas ruizana 12"],
  ["submissions.zip/ruizana_LATE_12_3456_in.zip/bo_3_999_a.json", "Canvas ruizana 12"],
  ["week_1_2026_fall/result_2026_12_01.json", undefined],
])("the account of %s is %s", (path, expected) => {
  const account = accountOf(path)
  expect(account && `${account.platform} ${account.name} ${account.id}`).toBe(expected)
})

test("an export is read through nested zips and past junk, and every account gets a row", () => {
  const zip = zipSync({
    "Ana_1_assignsubmission_file/work.zip": zipSync({
      "a/ana.json": fileOf("Ana"),
      "__MACOSX/a/._ana.json": strToU8("x"),
    }),
    "Ana_1_assignsubmission_file/notes.txt": strToU8("Sorry that it is late"),
    "Bo_2_assignsubmission_file/screenshot.png": strToU8("x"),
    "Cy_3_assignsubmission_file/work.zip": strToU8("x"),
    "Wei_4_assignsubmission_file/a.json": fileOf("s4"),
    "Wei_5_assignsubmission_file\\a.json": fileOf("s5"),
    ".DS_Store": strToU8("x"),
    "grades.xlsx": strToU8("x"),
  })
  const { students, unreadable } = groupByStudent(unpack("x.zip", zip))
  expect(unreadable).toEqual([])
  expect(students.map(({ account, name, flags }) => [account?.name, name, ...flags])).toEqual([
    ["Ana", "Ana"],
    ["Bo", "", "no hand-in file, only screenshot.png"],
    ["Cy", "", "work.zip: the zip cannot be read: it is damaged, encrypted or not a zip"],
    ["Wei", "s4"],
    ["Wei", "s5"],
  ])
})

test("Moodle's exports of two assignments give a student one row, although their ids differ", () => {
  const exports = [1, 2].flatMap((id) =>
    unpack(`${id}.zip`, zipSync({ [`Ana_${id}_assignsubmission_file/a.json`]: fileOf("Ana") })),
  )
  expect(groupByStudent(exports).students).toMatchObject([{ name: "Ana", flags: [] }])
})

test("one student's oversized zip does not keep the others from being read", () => {
  const bomb = Buffer.from(zipSync({ "a.zip": strToU8("x"), "b.zip": strToU8("x") }, { level: 0 }))
  for (const header of [bomb.indexOf("PK\x01\x02", 0, "latin1"), bomb.lastIndexOf("PK\x01\x02", -1, "latin1")])
    bomb.writeUInt32LE(4e8, header + 24)
  const zip = zipSync({
    "Ana_1_assignsubmission_file/work.zip": bomb,
    "Bo_2_assignsubmission_file/work.zip": zipSync({ "bo.json": fileOf("Bo") }),
  })
  expect(groupByStudent(unpack("x.zip", zip)).students).toMatchObject([
    { flags: ["work.zip: the zip cannot be read: it unpacks to more than 500 MB"] },
    { name: "Bo", flags: [] },
  ])
})

test("a student who hands in a whole project gets one short flag", () => {
  const found = Array.from({ length: 5_000 }, (_, i) => ({
    file: `x.zip/Ana_1_assignsubmission_file/project.zip/${i}.js`,
    isOtherType: true as const,
  }))
  expect(groupByStudent(found).students).toMatchObject([
    { flags: ["no hand-in file, only 0.js, 1.js, 2.js, 3.js, 4.js, and 4995 more files"] },
  ])
})

test("sizes and depth are limited before anything is unpacked", () => {
  const zip = Buffer.from(zipSync({ "a.json": strToU8("{}") }, { level: 0 }))
  zip.writeUInt32LE(2e9, zip.indexOf("PK\x01\x02", 0, "latin1") + 24)
  expect(unpack("x.zip", zip)).toEqual([{ file: "x.zip/a.json", error: "the file is larger than 50 MB" }])
  const nested = [1, 2, 3, 4, 5].reduce((inner) => zipSync({ "x.zip": inner }), zipSync({}))
  expect(unpack("x.zip", nested)).toMatchObject([{ error: "zips are nested more than 4 deep" }])
})
