"""A driver for version 10 of the Python client of the API /v2 (see driver-process.ts). Argument: the address of the API.

A call is the name of a method of the client, with `args`, `data` and `options`. Responses are the client's own models, turned
into JSON.
"""

import asyncio
import inspect
import io
import json
import re
import sys
from contextlib import suppress
from datetime import datetime
from types import SimpleNamespace

import attrs
from camunda_orchestration_sdk import CamundaAsyncClient, CamundaClient, WorkerConfig, models
from camunda_orchestration_sdk.errors import ApiError, MissingRequiredFieldError
from camunda_orchestration_sdk.types import File

CONFIGURATION = {"CAMUNDA_REST_ADDRESS": sys.argv[1], "CAMUNDA_AUTH_STRATEGY": "NONE"}
client = CamundaClient(configuration=CONFIGURATION)


def request_of(method, data):
    """The first of the method's request models that can hold the data."""
    names = re.findall(r"\w+", inspect.signature(method).parameters["data"].annotation)
    *others, last = [getattr(models, name) for name in names if hasattr(models, name)]
    for model in others:
        with suppress(MissingRequiredFieldError):
            return model.from_dict(data)
    return last.from_dict(data)


def check_parsed(value):
    """Where a property may be null, the client keeps an object that it cannot parse as a plain dictionary."""
    if isinstance(value, list):
        for item in value:
            check_parsed(item)
    elif attrs.has(type(value)) and not isinstance(value, File):
        for field in attrs.fields(type(value)):
            each = getattr(value, field.name)
            if isinstance(each, dict) and field.init and "Any" not in str(field.type):
                raise ValueError(f"{type(value).__name__}.{field.name} was not parsed: {each}")
            check_parsed(each)


def call(name, args=(), data=None, options=None):
    method = getattr(client, name)
    parameters = inspect.signature(method).parameters
    keywords = {
        each: datetime.fromisoformat(value) if "datetime" in parameters[each].annotation else value
        for each, value in (options or {}).items()
    }
    body = {} if data is None else {"data": REQUESTS[name](**data) if name in REQUESTS else request_of(method, data)}
    result = method(*args, **body, **keywords)
    check_parsed(result)
    return result.payload.read().decode() if isinstance(result, File) else result


def files_of(files):
    return [File(payload=io.BytesIO(text.encode()), file_name=name) for name, text in files.items()]


# Requests that `from_dict` cannot make.
REQUESTS = {
    "create_deployment": lambda files: models.CreateDeploymentData(resources=files_of(files)),
    "create_document": lambda files: models.CreateDocumentData(file=files_of(files)[0]),
    "create_documents": lambda files: models.CreateDocumentsData(files=files_of(files)),
    "evaluate_expression": models.ExpressionEvaluationRequest,
}


async def work(jobType, processDefinitionId, businessIds, withLease=False):
    """Runs the client's worker until an instance for each business id has completed, and returns their results."""
    worker_client = CamundaAsyncClient(configuration=CONFIGURATION)

    async def handle(job):
        return {"seen": [job.business_id, job.priority, job.physical_tenant_id], "isLeased": job.job_lease_token is not None}

    def create(business_id):
        body = {"processDefinitionId": processDefinitionId, "awaitCompletion": True, "requestTimeout": 60_000}
        data = models.ProcessCreationById.from_dict(body | ({"businessId": business_id} if business_id else {}))
        return worker_client.create_process_instance(data=data)

    configuration = WorkerConfig(job_type=jobType, job_timeout_milliseconds=60_000, with_lease=withLease)
    worker_client.create_job_worker(configuration, handle)
    workers = asyncio.create_task(worker_client.run_workers())
    instances = asyncio.gather(*map(create, businessIds))
    await asyncio.wait([workers, instances], return_when=asyncio.FIRST_COMPLETED)
    workers.cancel()
    await workers
    return instances.result()


def unserved(name):
    """Calls an operation with placeholders for its parameters and an empty body, for the sake of its error."""
    method = getattr(client, name)
    required = [each for each in inspect.signature(method).parameters.values() if each.default is each.empty]
    given = {each.name: PLACEHOLDERS.get(each.name, "1") for each in required if each.kind is not each.VAR_KEYWORD}
    try:
        method(**given)
    except ApiError as error:
        return {"status": error.status_code, "detail": json.loads(error.content)["detail"]}


PLACEHOLDERS = {"data": SimpleNamespace(to_dict=dict), "mode": SimpleNamespace(value="RECOVERING")}

OWN_CALLS = {"work": lambda **request: asyncio.run(work(**request)), "unserved": unserved}

for line in sys.stdin.buffer:
    request = json.loads(line)
    name, arguments = request["call"], request["request"]
    try:
        outcome = {"response": {"result": OWN_CALLS[name](**arguments) if name in OWN_CALLS else call(name, **arguments)}}
    except Exception as error:
        outcome = {"error": {"code": type(error).__name__, "message": f"{name}: {error} {getattr(error, 'content', '')}"}}
    print(json.dumps({"id": request["id"], **outcome}, default=lambda model: model.to_dict()), flush=True)
