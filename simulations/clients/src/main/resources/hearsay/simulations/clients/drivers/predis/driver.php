<?php

// Driver for Predis; see docs/guides/write-a-driver.md.

declare(strict_types=1);

require 'Predis/Autoloader.php';
Predis\Autoloader::register();

function open(stdClass $target): Predis\Client
{
    $nodes = array_map(fn (stdClass $node): array => (array) $node, $target->nodes);
    $timeouts = $target->tuned ? ['timeout' => 2, 'read_write_timeout' => 2] : [];
    $parameters = ['username' => $target->username, 'password' => $target->password] + $timeouts;
    $database = ['database' => $target->database];
    return match ($target->topology) {
        'cluster' => new Predis\Client($nodes, ['cluster' => 'redis', 'parameters' => $parameters]),
        'sentinel' => new Predis\Client(
            $nodes,
            ['replication' => 'sentinel', 'service' => $target->master, 'parameters' => $parameters + $database],
        ),
        'managed' => new Predis\Client($nodes[0] + $parameters + $database),
    };
}

function execute(Predis\ClientContextInterface $batch, stdClass $order): mixed
{
    foreach ($order->keys as $i => $key) {
        $batch->incrby($key, $order->amounts[$i]);
    }
    return $batch->execute();
}

function transaction(Predis\Client $client, stdClass $order): mixed
{
    $transaction = $client->transaction(isset($order->watch) ? ['cas' => true, 'watch' => $order->watch] : []);
    if (isset($order->watch)) {
        $transaction->get($order->watch);
        usleep(($order->pause ?? 0) * 1000);
        $transaction->multi();
    }
    return execute($transaction, $order);
}

function subscribe(Predis\Client $client, stdClass $order): never
{
    if ($order->sharded) {
        throw new Predis\NotSupportedException('Predis 1 has no SSUBSCRIBE');
    }
    foreach ($client->pubSubLoop(['subscribe' => $order->channel]) as $message) {
        if ($message->kind === 'message') {
            reply($order, 'message', $message->payload);
        }
    }
    throw new RuntimeException('the loop has ended');
}

function reply(stdClass $order, string $field, mixed $value): void
{
    echo json_encode(['id' => $order->id, $field => $value], JSON_INVALID_UTF8_SUBSTITUTE), "\n";
}

while (($line = fgets(STDIN)) !== false) {
    $order = json_decode($line, flags: JSON_THROW_ON_ERROR);
    try {
        if ($order->op === 'connect') {
            $client = open($order);
        }
        reply($order, 'value', match ($order->op) {
            'connect' => Predis\Client::VERSION,
            'incr' => $client->incrby($order->key, $order->amount),
            'pipeline' => execute($client->pipeline(), $order),
            'transaction' => transaction($client, $order),
            'pop' => $client->blpop([$order->key], 0)[1],
            'subscribe' => subscribe($client, $order),
            default => throw new Predis\NotSupportedException("no operation $order->op"),
        });
    } catch (Predis\NotSupportedException $reason) {
        reply($order, 'unsupported', $reason->getMessage());
    } catch (Exception $error) {
        reply($order, 'error', $error::class . ': ' . $error->getMessage());
    }
}
