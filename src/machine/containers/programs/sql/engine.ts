// A small subset of SQL, enough to show that data survives: databases, tables, and rows selected by comparisons.
import {
  compareValues,
  columnName,
  constraintsOf,
  fitsType,
  isComparable,
  storedForm,
  isColumn,
  unquote,
  violation,
  type Constraints,
  type Row,
  type Value,
} from "./constraints.ts"
import { runAccountStatement, type AccountSession } from "./accounts.ts"
import { Failure, stop, type SqlProblem } from "./failure.ts"
import { denyDatabase, requirePrivilege, sees } from "./privileges.ts"

type SqlTable = Constraints & {
  readonly name: string
  readonly columns: readonly string[]
  /** Each column as CREATE TABLE defined it. */
  readonly definitions: readonly string[]
  /** The auto-increment column, and its last value. */
  readonly serial: string | null
  readonly lastSerial: number
  readonly rows: readonly (readonly Value[])[]
}

export type Database = { readonly name: string; readonly tables: readonly SqlTable[] }

export type ResultSet = { readonly columns: readonly string[]; readonly rows: readonly (readonly Value[])[] }

export type SqlResult =
  | ResultSet
  /** `command` is PostgreSQL's tag, such as "CREATE TABLE". */
  | { readonly command: string; readonly affected: number }
  | { readonly problem: SqlProblem; readonly name: string }

export interface Session extends AccountSession {
  /** Replaced by statements that change data. */
  databases: readonly Database[]
  readonly database: string
  /** PostgreSQL folds unquoted names to lower case, and double quotes enclose a name, never a string. */
  readonly isPostgres: boolean
  /** The values of functions and variables without arguments, such as "version()". */
  readonly constants: Readonly<Record<string, string>>
}

const quoted = /'(?:[^']|'')*'|"[^"]*"|`[^`]*`/.source

/** Splits a text at a separator that is outside quotes and parentheses. */
function split(text: string, separator: string): readonly string[] {
  const parts = [""]
  let depth = 0
  for (const [piece] of text.matchAll(new RegExp(`${quoted}|[^]`, "g"))) {
    depth += Number(piece === "(") - Number(piece === ")")
    if (piece === separator && depth <= 0) parts.push("")
    else parts[parts.length - 1] += piece
  }
  return parts.map((part) => part.trim())
}

/** The complete statements of a text, and what follows the last semicolon. */
export function splitStatements(text: string): { readonly statements: readonly string[]; readonly rest: string } {
  const parts = split(text.replaceAll(/^\s*--.*$/gm, ""), ";")
  return { statements: parts.slice(0, -1).filter(Boolean), rest: parts.at(-1) ?? "" }
}

export function allStatements(text: string): readonly string[] {
  const { statements, rest } = splitStatements(text)
  return rest === "" ? statements : [...statements, rest]
}

function valueOf(text: string, { constants, isPostgres }: Session): Value {
  if (isPostgres && text.startsWith('"')) stop("not simulated", text)
  if (/^-?\d+(\.\d+)?$/.test(text)) return text
  if (new RegExp(`^(?:${quoted})$`).test(text)) return text.slice(1, -1).replaceAll("''", "'")
  const word = text.toLowerCase()
  if (word === "null") return null
  if (word === "true") return isPostgres ? "t" : "1"
  if (word === "false") return isPostgres ? "f" : "0"
  return Object.hasOwn(constants, word) ? (constants[word] ?? null) : stop("not simulated", text)
}

/** The names of a table and of its database. */
function namesIn(session: Session, qualified: string): { readonly name: string; readonly owner: string } {
  const [name = "", owner = session.database] = unquote(qualified)
    .replace(/^public\./, "")
    .split(".")
    .toReversed()
  return owner === "" ? stop("no database selected", "") : { name, owner }
}

/** The check comes first, so that an account cannot find out which tables exist. */
function permit(session: Session, privilege: string, qualified: string, column?: string): void {
  const { name, owner } = namesIn(session, qualified)
  requirePrivilege(session.login, { privilege, database: owner, table: name }, column)
}

/** A WHERE clause reads its column. */
function permitChange(session: Session, privilege: string, qualified: string, where: string | undefined): void {
  permit(session, privilege, qualified)
  if (where !== undefined) permit(session, "SELECT", qualified, /\w+/.exec(where)?.[0])
}

function locate(session: Session, qualified: string): { database: Database; name: string; table?: SqlTable } {
  const { name, owner } = namesIn(session, qualified)
  const database = session.databases.find((each) => each.name === owner) ?? stop("unknown database", owner)
  const table = database.tables.find((each) => each.name === name)
  return { database, name, ...(table ? { table } : {}) }
}

function tableAt(session: Session, qualified: string): SqlTable {
  if (/^(pg_|(information_schema|performance_schema|mysql|sys)\.)/.test(qualified)) stop("not simulated", qualified)
  const { database, name, table } = locate(session, qualified)
  return table ?? stop("unknown table", `${database.name}.${name}`)
}

/** Replaces, adds or removes a table. */
function store(session: Session, qualified: string, table: SqlTable | undefined): void {
  const { database, name } = locate(session, qualified)
  const tables = [...database.tables.filter((each) => each.name !== name), ...(table ? [table] : [])]
  session.databases = session.databases.map((each) => (each === database ? { ...each, tables } : each))
}

function columnIn({ columns }: SqlTable, text: string): number {
  const name = unquote(text)
  if (!/^(?!(\d+|true|false|null)$)\w+$/i.test(name)) stop("not simulated", text)
  const index = columns.findIndex((column) => column.toLowerCase() === name.toLowerCase())
  return index < 0 ? stop("unknown column", name) : index
}

/** `column = value`. */
function assignmentOf(session: Session, table: SqlTable, text: string): readonly [number, Value] {
  const [column = "", value, ...more] = split(text, "=")
  if (value === undefined || more.length > 0) stop("not simulated", text)
  return [columnIn(table, column), valueOf(value, session)]
}

const operators: Readonly<Record<string, (order: number) => boolean>> = {
  "=": (order) => order === 0,
  "<>": (order) => order !== 0,
  "!=": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
}

/** One comparison of a column with a value. */
function filterOf(session: Session, table: SqlTable, where: string | undefined): (row: readonly Value[]) => boolean {
  if (where === undefined) return () => true
  const [, name = "", operator = "", text = ""] = /^([\w"`]+)\s*([<>=!]+)\s*(.+)$/s.exec(where) ?? []
  const holds = operators[operator] ?? stop("not simulated", where)
  const column = columnIn(table, name)
  const definition = table.definitions[column] ?? ""
  const value = storedForm(definition, valueOf(text, session), session.isPostgres)
  if (value !== null && !isComparable(definition, value))
    stop("not simulated", `converting '${value}' for ${definition}`)
  return ({ [column]: cell = null }) =>
    value !== null && cell !== null && holds(compareValues(definition, cell, value, session.isPostgres))
}

/** Applies ORDER BY. PostgreSQL sorts NULL last, and MySQL first. */
function sorted({ isPostgres }: Session, table: SqlTable, rows: readonly Row[], list: string): readonly Row[] {
  const keys = split(list, ",").map((text) => {
    const [, name = "", direction = "asc"] = /^(\S+)(?:\s+(asc|desc))?$/i.exec(text) ?? stop("not simulated", text)
    return { column: columnIn(table, name), sign: direction.toLowerCase() === "asc" ? 1 : -1 }
  })
  const compare = (definition: string, a: Value, b: Value): number =>
    a === null || b === null
      ? (Number(a === null) - Number(b === null)) * (isPostgres ? 1 : -1)
      : compareValues(definition, a, b, isPostgres)
  return rows.toSorted(
    (a, b) =>
      keys
        .map(
          ({ column, sign }) => sign * compare(table.definitions[column] ?? "", a[column] ?? null, b[column] ?? null),
        )
        .find((order) => order !== 0) ?? 0,
  )
}

const defaultClause = new RegExp(`\\sdefault\\s+(${quoted}|\\S+)`, "i")

function defaultOf(session: Session, definition: string): Value {
  const text = defaultClause.exec(definition)?.[1]
  const value = text === undefined ? null : valueOf(text, session)
  return value !== null && /^\S+\s+date\b/i.test(definition) ? value.slice(0, 10) : value
}

/** Replaces a table's rows, unless they violate its constraints. */
function storeRows(
  session: Session,
  name: string,
  table: SqlTable,
  given: readonly Row[],
  omitted?: readonly string[],
): void {
  const rows = given.map((row) =>
    row.map((value, index) => storedForm(table.definitions[index] ?? "", value, session.isPostgres)),
  )
  for (const row of rows)
    for (const [index, definition] of table.definitions.entries()) {
      const value = row[index] ?? null
      if (value !== null && !fitsType(definition, value))
        stop("not simulated", `converting '${value}' for ${definition}`)
    }
  const violated = violation(table, rows, session.isPostgres, omitted)
  if (violated !== undefined) stop("refused", violated)
  store(session, name, { ...table, rows })
}

const done = (command: string, affected = 0): SqlResult => ({ command, affected })

type Form = readonly [RegExp, (session: Session, ...parts: readonly (string | undefined)[]) => SqlResult]

/** A statement's pattern, in which NAME captures a name and a space stands for any white space. */
const form = (pattern: string): RegExp =>
  new RegExp(`^${pattern.replaceAll("NAME", '([\\w."`]+)').replaceAll(" ", "\\s+")}$`, "is")

const forms: readonly Form[] = [
  [
    form("create database (if not exists )?NAME"),
    (session, optional, text = "") => {
      const name = unquote(text)
      requirePrivilege(session.login, { privilege: "CREATE", database: name, table: "*" })
      if (!session.databases.some((each) => each.name === name))
        session.databases = [...session.databases, { name, tables: [] }]
      else if (!optional) stop("database exists", name)
      return done("CREATE DATABASE", 1)
    },
  ],
  [
    form("drop database (if exists )?NAME"),
    (session, optional, text = "") => {
      requirePrivilege(session.login, { privilege: "DROP", database: unquote(text), table: "*" })
      const others = session.databases.filter(({ name }) => name !== unquote(text))
      if (others.length === session.databases.length && !optional) stop("unknown database", unquote(text))
      session.databases = others
      return done("DROP DATABASE")
    },
  ],
  [
    form("show databases"),
    ({ databases, login }) => ({
      columns: ["Database"],
      rows: databases
        .map(({ name }) => name)
        .filter((name) => name === "performance_schema" || sees(login, name))
        .toSorted()
        .map((name) => [name]),
    }),
  ],
  [
    form("show tables"),
    (session) => {
      const { name, tables } = locate(session, "").database
      return {
        columns: [`Tables_in_${name}`],
        rows: tables
          .map((table) => table.name)
          .filter((table) => sees(session.login, name, table))
          .toSorted()
          .map((each) => [each]),
      }
    },
  ],
  [form("create table (if not exists )?NAME\\s*\\((.*)\\)"), createTable],
  [
    form("drop table (if exists )?NAME"),
    (session, optional, name = "") => {
      permit(session, "DROP", name)
      if (!optional) tableAt(session, name)
      store(session, name, undefined)
      return done("DROP TABLE")
    },
  ],
  [form("insert into NAME\\s*(?:\\(([^)]*)\\))?\\s*values\\s*(\\(.*\\))"), insert],
  [form("select (.+?) from NAME(?: where (.+?))?(?: order by ([^']+?))?(?: limit (\\d+))?"), select],
  [
    form("select (.+)"),
    (session, list = "") => ({
      columns: split(list, ","),
      rows: [split(list, ",").map((each) => valueOf(each, session))],
    }),
  ],
  [
    form("update NAME set (.+?)(?: where (.+))?"),
    (session, name = "", list = "", where) => {
      permitChange(session, "UPDATE", name, where)
      const table = tableAt(session, name)
      const changes = new Map(split(list, ",").map((each) => assignmentOf(session, table, each)))
      const matches = filterOf(session, table, where)
      const changed = (row: readonly Value[]): readonly Value[] =>
        row.map((value, index) => (changes.has(index) ? (changes.get(index) ?? null) : value))
      storeRows(
        session,
        name,
        table,
        table.rows.map((row) => (matches(row) ? changed(row) : row)),
      )
      return done("UPDATE", table.rows.filter(matches).length)
    },
  ],
  [
    form("delete from NAME(?: where (.+))?"),
    (session, name = "", where) => {
      permitChange(session, "DELETE", name, where)
      const table = tableAt(session, name)
      const matches = filterOf(session, table, where)
      store(session, name, { ...table, rows: table.rows.filter((row) => !matches(row)) })
      return done("DELETE", table.rows.filter(matches).length)
    },
  ],
]

function createTable(session: Session, optional?: string, qualified = "", list = ""): SqlResult {
  permit(session, "CREATE", qualified)
  const { name, table } = locate(session, qualified)
  if (table) return optional ? done("CREATE TABLE") : stop("table exists", name)
  const items = split(list, ",")
  const unsimulated = items.find((each) => /\s(references|on\s+update)\s|\bcheck\s*\(/i.test(each))
  if (unsimulated) stop("not simulated", unsimulated)
  const definitions = items.filter(isColumn)
  for (const definition of definitions) if (!/\sidentity\b/i.test(definition)) defaultOf(session, definition)
  const [serial, secondSerial] = definitions.filter((each) =>
    /\s(auto_increment|(big|small)?serial|identity)\b/i.test(each),
  )
  if (secondSerial) stop("not simulated", secondSerial)
  const created: SqlTable = {
    name,
    columns: definitions.map(columnName),
    definitions,
    ...constraintsOf(name, items, session.isPostgres),
    serial: serial ? columnName(serial) : null,
    lastSerial: 0,
    rows: [],
  }
  for (const column of created.keys.flatMap(({ columns }) => columns)) columnIn(created, column)
  store(session, qualified, created)
  return done("CREATE TABLE")
}

function insert(session: Session, name = "", list?: string, tuples = ""): SqlResult {
  permit(session, "INSERT", name)
  const table = tableAt(session, name)
  const targets = (list === undefined ? table.columns : split(list, ",")).map((each) => columnIn(table, each))
  let { lastSerial } = table
  const added = split(tuples, ",").map((tuple) => {
    const values = split(tuple.slice(1, -1), ",").map((each) =>
      /^default$/i.test(each) ? undefined : valueOf(each, session),
    )
    if (values.length !== targets.length) stop("column count", "")
    return table.columns.map((column, index) => {
      const given = values[targets.indexOf(index)]
      if (column !== table.serial)
        return given === undefined ? defaultOf(session, table.definitions[index] ?? "") : given
      // MySQL also numbers a NULL or 0, and counts on from an explicit value. A PostgreSQL sequence does neither.
      if (given === undefined || (!session.isPostgres && (given === null || given === "0"))) return String(++lastSerial)
      if (!session.isPostgres && Number(given) > lastSerial) lastSerial = Number(given)
      return given
    })
  })
  // A failed INSERT uses up its numbers too.
  const counted = { ...table, lastSerial }
  store(session, name, counted)
  const omitted = table.columns.filter((_, index) => !targets.includes(index))
  storeRows(session, name, counted, [...table.rows, ...added], omitted)
  return done("INSERT 0", added.length)
}

function select(session: Session, list = "", name = "", where?: string, order?: string, limit?: string): SqlResult {
  permit(session, "SELECT", name)
  const table = tableAt(session, name)
  const found = table.rows.filter(filterOf(session, table, where))
  if (list.toLowerCase() === "count(*)") return { columns: [list], rows: [[String(found.length)]] }
  const rows = (order === undefined ? found : sorted(session, table, found, order)).slice(0, Number(limit ?? Infinity))
  const columns = list === "*" ? table.columns : split(list, ",").map(unquote)
  const indexes = columns.map((column) => columnIn(table, column))
  return { columns, rows: rows.map((row) => indexes.map((index) => row[index] ?? null)) }
}

const folded = (statement: string): string =>
  statement.replaceAll(new RegExp(`(${quoted})|[A-Z]+`, "g"), (letters, kept?: string) => kept ?? letters.toLowerCase())

/** The patterns backtrack, so a statement's length is limited. */
const statementLengthMax = 4_000

/** An empty statement only opens the session's database. */
export function execute(session: Session, statement: string): SqlResult {
  const { login, database, databases } = session
  try {
    if (database !== "" && !sees(login, database)) denyDatabase(login, database)
    if (database !== "" && !databases.some(({ name }) => name === database)) stop("unknown database", database)
    if (statement === "") return done("")
    if (statement.length > statementLengthMax) stop("not simulated", statement.slice(0, 80))
    const text = (session.isPostgres ? folded(statement) : statement).replaceAll(/\s{20,}/g, " ")
    for (const [pattern, run] of forms) {
      const match = pattern.exec(text)
      if (match) return run(session, ...match.slice(1))
    }
    // Only PostgreSQL shows the tag, and has no other statement for accounts.
    if (runAccountStatement(session, statement.replaceAll(/\s{20,}/g, " "))) return done("ALTER ROLE")
    return { problem: "not simulated", name: statement.slice(0, 80) }
  } catch (error) {
    if (error instanceof Failure) return { problem: error.problem, name: error.message }
    throw error
  }
}
