"""Evolves a schema with confluent-kafka's registry client, and prints what it gets as JSON."""
import json
import sys

from confluent_kafka.schema_registry import Schema, SchemaRegistryClient, SchemaRegistryError
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext


def client() -> SchemaRegistryClient:
    return SchemaRegistryClient({"url": sys.argv[1]})


def order(*more: dict) -> Schema:
    fields = [{"name": "item", "type": "string"}, *more]
    return Schema(json.dumps({"type": "record", "name": "Order", "fields": fields}), "AVRO")


context = SerializationContext("orders", MessageField.VALUE)
safe = order({"name": "cups", "type": "int", "default": 1})
breaking = order({"name": "size", "type": "int"})
written = AvroSerializer(client(), order())({"item": "绿茶"}, context)
seen = [AvroDeserializer(client(), safe)(written, context)]
seen.append([client().test_compatibility("orders-value", each) for each in (safe, breaking)])
try:
    client().register_schema("orders-value", breaking)
except SchemaRegistryError as error:
    seen.append(error.error_code)
client().set_compatibility("orders-value", "FULL")
seen.append(client().get_compatibility("orders-value"))
seen.append(client().register_schema("orders-value", safe))
seen.append(client().lookup_schema("orders-value", order()).version)
seen.append(client().get_latest_version("orders-value").version)
seen.append(client().delete_subject("orders-value"))
print(json.dumps(seen))
