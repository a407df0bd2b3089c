// node validate.mjs FILE: holds every object of a YAML file to the OpenAPI schema of its kind
import { readFileSync } from "node:fs";
import { loadAll } from "js-yaml";

const objects = loadAll(readFileSync(process.argv[2], "utf8")).filter(Boolean);
for (const object of objects) {
  const types = await import(`kubernetes-models/${object.apiVersion}/${object.kind}`);
  new types[object.kind](object).validate();
}
console.log(`${objects.length} objects are valid`);
