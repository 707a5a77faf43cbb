/** A student's name without the differences of case and spacing. Stored results depend on this form. */
export const normalizeStudent = (student: string): string =>
  student.normalize("NFKC").trim().replaceAll(/\s+/g, " ").toLowerCase()
