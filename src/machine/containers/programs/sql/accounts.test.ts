import { expect, test } from "vitest"
import { execute, type Session } from "./engine.ts"
import { superuserGrants } from "./privileges.ts"

function sessionOf(server: "MySQL" | "MariaDB" | "PostgreSQL"): Session {
  const root = { user: "root", password: "", grants: superuserGrants }
  return {
    accounts: [root, { user: "app", password: "old", grants: [] }],
    login: { ...root, host: "localhost" },
    databases: [{ name: "shop", tables: [] }],
    database: "shop",
    constants: {},
    isPostgres: server === "PostgreSQL",
    isMariaDb: server === "MariaDB",
  }
}

test.each([
  ["MySQL", "CREATE TABLE IF NOT EXISTS owner (id int)", { command: "CREATE TABLE" }],
  ["MySQL", "CREATE TABLE IF NOT EXISTS authorization (id int)", { command: "CREATE TABLE" }],
  ["MySQL", "CREATE DATABASE IF NOT EXISTS owner", { command: "CREATE DATABASE" }],
  ["MySQL", "ALTER TABLE pets ADD COLUMN owner text", { problem: "not simulated" }],
  ["MySQL", "SET PASSWORD = 'x'", { problem: "privileges not simulated" }],
  ["MySQL", "SHOW GRANTS", { problem: "privileges not simulated" }],
  ["MySQL", "GRANT ALL ON other.* TO app IDENTIFIED BY 'x'", { problem: "privileges not simulated" }],
  ["PostgreSQL", "CREATE TABLE IF NOT EXISTS owner (id int)", { command: "CREATE TABLE" }],
  ["PostgreSQL", "ALTER TABLE pets RENAME COLUMN owner TO keeper", { problem: "not simulated" }],
  ["PostgreSQL", "ALTER TABLE pets OWNER TO app", { problem: "privileges not simulated" }],
  ["PostgreSQL", "CREATE DATABASE other WITH OWNER = app", { problem: "privileges not simulated" }],
  ["PostgreSQL", "CREATE SCHEMA AUTHORIZATION app", { problem: "privileges not simulated" }],
  ["PostgreSQL", "SET ROLE app", { problem: "privileges not simulated" }],
] as const)("%s answers %s with %j", (server, statement, expected) => {
  expect(execute(sessionOf(server), statement)).toMatchObject(expected)
})

test.each(["app", "clerk"])("MariaDB's GRANT gives %s a password too", (user) => {
  const session = sessionOf("MariaDB")
  execute(session, `GRANT ALL PRIVILEGES ON other.* TO '${user}'@'%' IDENTIFIED BY 'x'`)
  expect(session.accounts.find((each) => each.user === user)).toMatchObject({
    password: "x",
    grants: expect.arrayContaining([{ privilege: "SELECT", database: "other", table: "*" }]),
  })
})
