/** A student's name without the differences of case and spacing. Stored results depend on this form. */
export const normalizeStudent = (student: string): string =>
  student.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase()

/** Letters that Unicode does not decompose, as a keyboard without them types them. */
const plainLetters: Readonly<Record<string, string>> = { ø: "o", ł: "l", đ: "d", ı: "i", ß: "ss", æ: "ae", œ: "oe" }

/** The same for names that differ only in accents, case or spacing, and so probably belong to one person. */
export const withoutAccents = (student: string): string =>
  normalizeStudent(student)
    .normalize("NFD")
    .replaceAll(/[\u0300-\u036f]/g, "")
    .replaceAll(/\P{ASCII}/gu, (letter) => plainLetters[letter] ?? letter)

/** The same for "Müller, Zoë" and "Zoë Müller". */
export const sortedWords = (name: string): string =>
  name
    .replaceAll(/['’]/g, "")
    .split(/[^\p{L}\p{M}\p{N}]+/u)
    .filter((word) => word !== "")
    .toSorted()
    .join(" ")
